package dev.faultline.cli.command.reference;

import dev.faultline.cli.support.ShellCommand;
import dev.faultline.simulation.Protocol;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** The commands that compile protocols of other people. */
final class JavaCompiler {
  private static final String NAME = "javac";

  private final Path ours;
  private final Map<String, String> environment;

  /**
   * @param home the JDK that runs this program
   * @param environment variables of the process, {@code PATH} among them
   */
  JavaCompiler(Path home, Map<String, String> environment) {
    this.ours = home.resolve("bin").resolve(NAME);
    this.environment = environment;
  }

  /** A command that compiles a file; for people to copy. */
  String command(Path source, Path classes) throws IOException {
    return String.join(
        " ",
        ShellCommand.quoted(program()),
        "-cp",
        ShellCommand.quoted(contracts()),
        "-d",
        ShellCommand.quoted(classes.toString()),
        ShellCommand.quoted(source.toString()));
  }

  /**
   * The compiler's name where the shell would find the one that belongs to this JVM; its place
   * otherwise: an older one could not read our classes.
   */
  private String program() {
    String path = environment.getOrDefault("PATH", "");
    for (String folder : path.split(Pattern.quote(File.pathSeparator), -1)) {
      try {
        Path first = Path.of(folder).resolve(NAME);
        if (Files.isExecutable(first)) {
          return first.toRealPath().equals(ours.toRealPath()) ? NAME : ours.toString();
        }
      } catch (IOException | InvalidPathException e) {
        // A folder that cannot be read holds no compiler.
      }
    }
    return Files.exists(ours) ? ours.toString() : NAME;
  }

  /** The class path of what a protocol is written against: our jars, or the classes of a build. */
  private static String contracts() throws IOException {
    String file = Protocol.class.getSimpleName() + ".class";
    URL place = Protocol.class.getResource(file);
    try {
      // The class itself may come from a cache that was made when the jars stood elsewhere.
      if (place != null && place.openConnection() instanceof JarURLConnection jar) {
        return Path.of(jar.getJarFileURL().toURI()).resolveSibling("*").toString();
      }
      String name = Protocol.class.getName().replace('.', '/') + ".class";
      URI classes = new URI(String.valueOf(place).replace(name, ""));
      return Path.of(classes).toString();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
