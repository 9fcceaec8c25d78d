package dev.faultline.cli.watch;

import dev.faultline.output.support.CommandListener;
import dev.faultline.outside.DisposableClassLoader;
import dev.faultline.outside.InstrumentingClassLoader;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Collects the inputs, the class loaders and the results of one run of a watched command. */
final class RunListener implements CommandListener {
  private final WatchedFiles files;
  private final BooleanSupplier cancelled;
  private final Optional<Path> temporaryOutput;
  private final Set<Path> scenarios = ConcurrentHashMap.newKeySet();
  private final Queue<DisposableClassLoader> loaders = new ConcurrentLinkedQueue<>();
  private final List<Supplier<SequencedMap<String, String>>> figures = new ArrayList<>();
  private final List<Path> folders = new ArrayList<>();
  private volatile boolean hasUserCode;
  private volatile boolean hasTranslatedScenario;

  RunListener(WatchedFiles files, BooleanSupplier cancelled, Optional<Path> temporaryOutput) {
    this.files = files;
    this.cancelled = cancelled;
    this.temporaryOutput = temporaryOutput;
  }

  Set<Path> scenarios() {
    return Set.copyOf(scenarios);
  }

  boolean hasScenario() {
    return hasTranslatedScenario || !scenarios.isEmpty();
  }

  List<Path> folders() {
    return List.copyOf(folders);
  }

  boolean hasUserCode() {
    return hasUserCode;
  }

  boolean hasFigures() {
    return !figures.isEmpty();
  }

  /** Returns the main figures of the command's results; empty if it ended without one. */
  Optional<SequencedMap<String, String>> figures() {
    SequencedMap<String, String> all = new LinkedHashMap<>();
    figures.forEach(each -> all.putAll(each.get()));
    return all.isEmpty() ? Optional.empty() : Optional.of(all);
  }

  /** Drops the figures, which refer to the results, and through them to the user's classes. */
  void forgetFigures() {
    figures.clear();
  }

  void closeLoaders() {
    for (DisposableClassLoader loader = loaders.poll(); loader != null; loader = loaders.poll()) {
      try {
        loader.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public boolean isWatching() {
    return true;
  }

  @Override
  public boolean isCancelled() {
    return cancelled.getAsBoolean();
  }

  @Override
  public void onScenario(Path file) {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new ScenarioException(file + ": --watch expected a file, got a pipe or a device");
    }
    watchScenario(WatchedFiles.absolute(file));
  }

  @Override
  public void onTranslatedScenario() {
    hasTranslatedScenario = true;
  }

  @Override
  public void onMissingScenario(String argument) {
    try {
      if (Files.notExists(Path.of(argument))) {
        files.add(Path.of(argument));
      }
    } catch (InvalidPathException e) {
      // No edit can create it.
    }
  }

  void watchScenario(Path file) {
    scenarios.add(file);
    files.add(file);
  }

  @Override
  public void onInput(Path file) {
    // An abandoned thread must not add to the inputs of a later run.
    if (!isCancelled()) {
      files.add(file);
    }
  }

  @Override
  public void onClassPath(String classPath) {
    files.addClassPath(classPath);
  }

  @Override
  public void onUserCode() {
    if (temporaryOutput.isPresent()) {
      // The scenario was edited since the visible run, and the change has not been polled yet.
      throw new ScenarioException("a warm-up must not run the user's code");
    }
    hasUserCode = true;
  }

  @Override
  public Optional<Path> temporaryOutput() {
    return temporaryOutput;
  }

  @Override
  public void onFigures(Supplier<SequencedMap<String, String>> more) {
    figures.add(more);
  }

  @Override
  public void onFolder(Path folder) {
    folders.add(folder);
  }

  @Override
  public InstrumentingClassLoader newClassLoader(URL[] roots) {
    DisposableClassLoader loader = new DisposableClassLoader(roots, getClass().getClassLoader());
    loaders.add(loader);
    return loader;
  }
}
