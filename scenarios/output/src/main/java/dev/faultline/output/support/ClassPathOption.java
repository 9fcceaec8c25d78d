package dev.faultline.output.support;

import dev.faultline.execution.Execution;
import dev.faultline.outside.InstrumentingClassLoader;
import dev.faultline.scenario.ClassPathEntries;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.SecretVariables;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.Extensible;
import dev.faultline.values.BuiltInCode;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --classpath}, which adds the user's protocols to the built-in ones. */
public final class ClassPathOption {

  @Option(
      names = {"--classpath", "-cp"},
      paramLabel = "PATH",
      description =
          "jars and folders with your own protocols, policies, jobs or programs; DIR/* stands for all jars in DIR")
  private @Nullable String path;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  private Optional<SecretVariables> secrets = Optional.empty();
  private CommandListener listener = CommandListener.NONE;
  private Consumer<Path> inputs = file -> {};

  /** Replaces the secrets of this process's environment in {@link #protocols}. */
  public void use(SecretVariables variables) {
    secrets = Optional.of(variables);
  }

  /** Lets the command's listener create the class loader, and reports the files that are read. */
  public void use(CliEnvironment environment) {
    listener = environment.listener();
    inputs =
        file -> {
          listener.onInput(file);
          environment.files().addInput(file);
        };
  }

  /** Returns the class path as the user typed it. */
  public Optional<String> path() {
    return Optional.ofNullable(path);
  }

  /** Returns the given arguments, followed by this option if the user set it. */
  public List<String> appendedTo(List<String> arguments) {
    return path == null
        ? arguments
        : Stream.concat(arguments.stream(), Stream.of("--classpath", path)).toList();
  }

  /** Returns any {@code --hang-after} beside this option: the same code needs it to run again. */
  List<String> hangTimeoutArguments() {
    return command == null ? List.of() : HangTimeoutOption.givenTo(command);
  }

  /**
   * Returns the built-in protocols and those on the class path. If that has no service file for a
   * protocol or an extension, only programs can use it.
   *
   * @throws ScenarioException when an entry is missing or unusable
   */
  public Protocols protocols() {
    Protocols loaded = load().withFileListener(inputs);
    return secrets.map(loaded::withSecrets).orElse(loaded);
  }

  /** Returns the execution of a scenario, which knows whether any code in it is the user's. */
  public Execution execution(Scenario scenario, Protocols protocols, boolean keepGoing) {
    Execution execution = new Execution(scenario, protocols, keepGoing);
    if (isBuiltIn(scenario, protocols)) {
      if (scenario.system().hasExternalProcesses()) {
        listener.onUserCode();
      }
      return execution.ofBuiltInCode();
    }
    listener.onUserCode();
    return execution;
  }

  /** Returns whether a scenario runs the user's code: in this JVM, or as its own processes. */
  public boolean runsUserCode(Scenario scenario, Protocols protocols) {
    return !isBuiltIn(scenario, protocols) || scenario.system().hasExternalProcesses();
  }

  private boolean isBuiltIn(Scenario scenario, Protocols protocols) {
    return path == null && isBuiltIn(protocols.require(scenario.system().protocol()));
  }

  /** Users' protocols and extensions may also be on the class path of the JVM. */
  private static boolean isBuiltIn(Protocol<?> protocol) {
    return BuiltInCode.includes(protocol)
        && !(protocol instanceof Extensible<?> extensible
            && protocol
                    .getClass()
                    .getClassLoader()
                    .getResource(serviceFile(extensible.extensionPoint()))
                != null);
  }

  private static String serviceFile(Class<?> service) {
    return "META-INF/services/" + service.getName();
  }

  private Protocols load() {
    if (path == null) {
      return Protocols.installed();
    }
    try {
      listener.onClassPath(path);
      InstrumentingClassLoader loader = listener.newClassLoader(urls(path));
      List<String> serviceFiles = serviceFiles();
      if (serviceFiles.stream().allMatch(file -> loader.findResource(file) == null)) {
        return Protocols.visibleTo(loader)
            .onlyClassPathAware(
                "--classpath "
                    + path
                    + ": provides no protocol, because it has no file "
                    + String.join(" or ", serviceFiles));
      }
      return Protocols.visibleTo(loader);
    } catch (LinkageError e) {
      throw new ScenarioException("--classpath " + path + ": " + e);
    }
  }

  /** Returns a loader for users' code that runs outside a simulation, and so is not watched. */
  public static ClassLoader loader(String path) {
    return new URLClassLoader(urls(path), ClassPathOption.class.getClassLoader());
  }

  private static List<String> serviceFiles() {
    return Stream.concat(
            Stream.of(Protocol.class), Protocols.installed().extensionPoints().stream())
        .map(ClassPathOption::serviceFile)
        .toList();
  }

  private static URL[] urls(String path) {
    return ClassPathEntries.of(path).map(ClassPathOption::url).toArray(URL[]::new);
  }

  private static URL url(String part) {
    try {
      Path file = Path.of(part);
      if (!part.isEmpty() && Files.exists(file)) {
        checkReadable(file);
        return file.toUri().toURL();
      }
    } catch (InvalidPathException | MalformedURLException e) {
      throw new ScenarioException("--classpath: '" + part + "' is not the name of a file");
    }
    throw new ScenarioException("--classpath: there is no file '" + part + "'");
  }

  /** Rejects an unreadable jar, which a class loader would silently skip. */
  private static void checkReadable(Path file) {
    if (Files.isDirectory(file)) {
      return;
    }
    try (ZipFile jar = new ZipFile(file.toFile())) {
      jar.size();
    } catch (IOException e) {
      throw new ScenarioException(
          "--classpath: '" + file + "' is neither a folder nor a jar that can be read");
    }
  }
}
