package dev.faultline.program.config;

import dev.faultline.values.UnknownWordException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** Reads the declarations of the classes on a class path, without loading them. */
record ClassFileReader(List<String> classPath) {

  private static final String SUFFIX = ".class";

  /**
   * Returns a class, followed by those of its supertypes that are on the class path.
   *
   * @throws IllegalArgumentException if the class that this setting names is missing or unreadable
   */
  List<ClassNode> hierarchy(String setting, String name) {
    SequencedMap<String, ClassNode> found = new LinkedHashMap<>();
    try (URLClassLoader resources = new URLClassLoader(urls(), null)) {
      collect(name.replace('.', '/'), resources, found);
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException(
          setting + ": cannot read the class '" + name + "': " + e.getMessage(), e);
    }
    if (found.isEmpty() || !found.firstEntry().getValue().name.replace('/', '.').equals(name)) {
      List<String> known =
          classPath.stream().flatMap(entry -> classNames(Path.of(entry)).stream()).toList();
      if (known.contains("BOOT-INF.classes." + name)) {
        throw new IllegalArgumentException(
            setting
                + ": the class '"
                + name
                + "' is nested in a Spring Boot jar; unpack that with"
                + " 'java -Djarmode=tools -jar JAR extract', and use the extracted jar");
      }
      String advice =
          known.stream()
              .filter(other -> other.endsWith("." + name))
              .findFirst()
              .map(other -> "did you mean '" + other + "'?")
              .orElse("name its jar or folder with --classpath");
      throw UnknownWordException.withMessage(
          setting + ": there is no class '" + name + "' on the class path",
          name,
          known.stream().filter(other -> !other.equals(name)).toList(),
          advice);
    }
    return List.copyOf(found.values());
  }

  /** Returns whether the class path has a class with one of these internal names. */
  boolean hasAny(List<String> names) {
    try (URLClassLoader resources = new URLClassLoader(urls(), null)) {
      return names.stream().anyMatch(name -> resources.findResource(name + SUFFIX) != null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private URL[] urls() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  private static void collect(String name, URLClassLoader resources, Map<String, ClassNode> found)
      throws IOException {
    URL file = resources.findResource(name + SUFFIX);
    if (file == null || found.containsKey(name)) {
      return;
    }
    URLConnection connection = file.openConnection();
    // A cached jar would be shared with other threads, and stay open.
    connection.setUseCaches(false);
    ClassNode type = new ClassNode();
    try (InputStream bytes = connection.getInputStream()) {
      new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE);
    }
    found.put(name, type);
    for (String parent :
        Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream()).toList()) {
      collect(parent, resources, found);
    }
  }

  /** Lists the classes of a jar or folder, for suggestions; none if it cannot be read. */
  @SuppressWarnings("StreamResourceLeak") // The mapped stream closes its source.
  private static List<String> classNames(Path entry) {
    try (ZipFile jar = Files.isDirectory(entry) ? null : new ZipFile(entry.toFile());
        Stream<String> files =
            jar == null
                ? Files.walk(entry).map(file -> entry.relativize(file).toString())
                : jar.stream().map(ZipEntry::getName)) {
      return files
          .filter(file -> file.endsWith(SUFFIX))
          .map(file -> file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }
}
