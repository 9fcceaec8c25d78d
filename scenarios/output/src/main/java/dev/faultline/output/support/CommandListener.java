package dev.faultline.output.support;

import dev.faultline.outside.InstrumentingClassLoader;
import java.net.URL;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/** Is told what a command reads and what it produces, so that {@code --watch} can repeat it. */
public interface CommandListener {
  CommandListener NONE = new CommandListener() {};

  /** Returns whether the command is one of many in this JVM. */
  default boolean isWatching() {
    return false;
  }

  /** Returns whether the command's results and errors are no longer wanted. */
  default boolean isCancelled() {
    return false;
  }

  /** Is called before a scenario file is read. The file need not exist. */
  default void onScenario(Path file) {}

  /** Is called when valid options have taken the place of a scenario file. */
  default void onTranslatedScenario() {}

  /** Receives an argument that names no scenario. */
  default void onMissingScenario(String argument) {}

  /** Is called before another file, a folder or {@code DIR/*} is read. It need not exist. */
  default void onInput(Path file) {}

  /** Is called with the value of {@code --classpath} before its entries are read. */
  default void onClassPath(String classPath) {}

  /** Is called before a run that may execute a protocol, an extension or a program of the user. */
  default void onUserCode() {}

  /** Returns the folder that replaces {@code --out}, if the command's files are not wanted. */
  default Optional<Path> temporaryOutput() {
    return Optional.empty();
  }

  /** Receives the main figures of a result as text, by name. */
  default void onFigures(Supplier<SequencedMap<String, String>> figures) {}

  /** Receives a folder of results once it is complete. */
  default void onFolder(Path folder) {}

  /** Returns a loader for the user's class path. By default it stays open until the JVM exits. */
  default InstrumentingClassLoader newClassLoader(URL[] roots) {
    return new InstrumentingClassLoader(roots, CommandListener.class.getClassLoader());
  }
}
