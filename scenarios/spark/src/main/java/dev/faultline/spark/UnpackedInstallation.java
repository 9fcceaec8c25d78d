package dev.faultline.spark;

import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.spark.shared.ZipArchives;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Faultline's jars and scenario library, unpacked from this module's jar.
 *
 * @param jars those of the distribution, and this module's
 */
record UnpackedInstallation(Path library, List<Path> jars) {
  private static final int OLDEST_JDK = 21;

  /** Throws unless Faultline runs on this JDK, which is that of {@code user}. */
  static void requireJdk(Runtime.Version jdk, String user) throws IOException {
    if (jdk.feature() < OLDEST_JDK) {
      throw new IOException(
          "needs a JDK "
              + OLDEST_JDK
              + " or newer; "
              + user
              + " has "
              + jdk.feature()
              + ". Set JAVA_HOME for Spark on that machine.");
    }
  }

  static UnpackedInstallation unpack(Path folder) throws IOException {
    Path self = ownJar();
    ZipArchives.unpack(self, "faultline/", folder);
    try (Stream<Path> jars = Files.list(folder.resolve("lib"))) {
      return new UnpackedInstallation(
          folder.resolve("library"), Stream.concat(jars.sorted(), Stream.of(self)).toList());
    }
  }

  private static Path ownJar() throws IOException {
    try {
      return Path.of(
              UnpackedInstallation.class
                  .getProtectionDomain()
                  .getCodeSource()
                  .getLocation()
                  .toURI())
          .toAbsolutePath();
    } catch (URISyntaxException e) {
      throw new IOException("cannot locate faultline-spark.jar", e);
    }
  }

  String classPath() {
    return jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns a loader that sees the JDK, the jars, and this loader's copy of the shared package. */
  ClassLoader newClassLoader() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars) {
      urls.add(jar.toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), new SharedClasses());
  }

  private static final class SharedClasses extends ClassLoader {
    SharedClasses() {
      super(ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (!name.startsWith(RemoteTaskRunner.class.getPackageName() + ".")) {
        throw new ClassNotFoundException(name);
      }
      return RemoteTaskRunner.class.getClassLoader().loadClass(name);
    }
  }
}
