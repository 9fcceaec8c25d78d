package dev.faultline.cli.command.reference;

import dev.faultline.output.support.ShellCommand;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.CoreModules;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Builds the {@code javac} command line for a user's protocol or program. */
final class JavacCommandBuilder {
  private static final String NAME = "javac";
  private static final String FILE_NAME = File.separatorChar == '\\' ? NAME + ".exe" : NAME;

  private final Path ours;
  private final Map<String, String> environment;

  /** Takes the home of the running JDK and the environment variables, for {@code PATH}. */
  JavacCommandBuilder(Path home, Map<String, String> environment) {
    this.ours = home.resolve("bin").resolve(FILE_NAME);
    this.environment = environment;
  }

  /** Returns a shell command that compiles a protocol's source file and the sources it uses. */
  String protocolCommand(Path sourceRoot, Path source, Path classes) throws IOException {
    return ShellCommand.of(
        program(),
        List.of(
            "-cp",
            classPath(DeclaredProtocol.class),
            "-sourcepath",
            sourceRoot.toString(),
            "-d",
            classes.toString(),
            source.toString()));
  }

  /** Returns a shell command that compiles source files against the module of a protocol. */
  String command(Protocol<?> protocol, List<Path> sources, Path classes) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-cp", classPath(protocol.getClass()), "-d", classes.toString()));
    sources.forEach(source -> arguments.add(source.toString()));
    return ShellCommand.of(program(), arguments);
  }

  /**
   * Returns plain {@code javac} if the PATH resolves it to this JVM's compiler, or else the full
   * path, because an older compiler could not read our classes.
   */
  private String program() {
    String path = environment.getOrDefault("PATH", "");
    for (String folder : path.split(Pattern.quote(File.pathSeparator), -1)) {
      try {
        Path first = Path.of(folder).resolve(FILE_NAME);
        if (Files.isExecutable(first)) {
          return first.toRealPath().equals(ours.toRealPath()) ? NAME : ours.toString();
        }
      } catch (IOException | InvalidPathException e) {
        // A folder that cannot be read holds no compiler.
      }
    }
    return Files.exists(ours) ? ours.toString() : NAME;
  }

  /** Returns the template's class path: the core, its annotations and a type's module. */
  private static String classPath(Class<?> used) throws IOException {
    List<Path> entries = new ArrayList<>();
    for (Class<?> type : CoreModules.and(used, API.class, Nullable.class).toList()) {
      entries.add(entryOf(type));
    }
    // In the distribution all jars share a folder. Elsewhere a wildcard could match source jars.
    Path folder = entries.getFirst().getParent();
    if (entries.stream()
        .allMatch(jar -> Files.isRegularFile(jar) && Objects.equals(folder, jar.getParent()))) {
      return folder + File.separator + "*";
    }
    return entries.stream()
        .distinct()
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns the jar or class folder of a type. */
  private static Path entryOf(Class<?> type) throws IOException {
    String name = type.getName().replace('.', '/') + ".class";
    URL place = type.getResource("/" + name);
    try {
      // The code source may be stale: a class cache remembers where the jars used to be.
      if (place != null && place.openConnection() instanceof JarURLConnection jar) {
        return Path.of(jar.getJarFileURL().toURI());
      }
      return Path.of(new URI(String.valueOf(place).replace(name, "")));
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
