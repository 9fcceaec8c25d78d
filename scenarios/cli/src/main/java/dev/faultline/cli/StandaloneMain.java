package dev.faultline.cli;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * The entry point for tools that start Faultline from its Maven artifacts, such as JBang. It
 * unpacks the scenario library from the artifact {@code scenarios} into the user's cache, because
 * printed commands and child JVMs name scenarios by their paths.
 */
public final class StandaloneMain {
  private static final String LIBRARY = "dev/faultline/library/";

  private StandaloneMain() {}

  public static void main(String[] arguments) {
    try {
      System.setProperty("faultline.library", unpackLibrary().toString());
    } catch (IOException e) {
      System.err.println("faultline: continuing without the scenario library: " + e);
    }
    Main.main(arguments);
  }

  private static Path unpackLibrary() throws IOException {
    URL place = StandaloneMain.class.getResource("/" + LIBRARY);
    if (place == null || !(place.openConnection() instanceof JarURLConnection connection)) {
      throw new IOException("no jar on the class path contains it");
    }
    JarFile jar = connection.getJarFile();
    List<JarEntry> files =
        jar.stream()
            .filter(entry -> entry.getName().startsWith(LIBRARY) && !entry.isDirectory())
            .toList();
    // Two builds of one version may have different libraries.
    int contents = files.stream().map(file -> file.getName() + file.getCrc()).toList().hashCode();
    Path library = cache().resolve("library-" + Integer.toHexString(contents));
    for (JarEntry entry : files) {
      Path file = library.resolve(entry.getName().substring(LIBRARY.length()));
      if (!Files.exists(file)) {
        // Another process must never read half of a file.
        Path partial = Files.createTempFile(Files.createDirectories(file.getParent()), ".", null);
        try (InputStream in = jar.getInputStream(entry)) {
          Files.copy(in, partial, StandardCopyOption.REPLACE_EXISTING);
        }
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
      }
    }
    return library;
  }

  private static Path cache() {
    return folder("XDG_CACHE_HOME")
        .or(() -> folder("HOME").map(home -> home.resolve(".cache")))
        .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"))
        .resolve("faultline");
  }

  private static Optional<Path> folder(String variable) {
    return Optional.ofNullable(System.getenv(variable)).map(Path::of).filter(Path::isAbsolute);
  }
}
