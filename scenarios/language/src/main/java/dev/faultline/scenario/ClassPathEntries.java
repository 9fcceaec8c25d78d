package dev.faultline.scenario;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves the value of {@code --classpath} to jars and folders. */
public final class ClassPathEntries {

  private ClassPathEntries() {}

  /**
   * Returns the entries, with {@code DIR/*} replaced by the jars in that folder, sorted by name.
   */
  public static Stream<String> of(String classPath) {
    return asWritten(classPath).stream().flatMap(ClassPathEntries::expand);
  }

  /** Returns the entries with their wildcards. */
  public static List<String> asWritten(String classPath) {
    return List.of(classPath.split(Pattern.quote(File.pathSeparator), -1));
  }

  /** Returns the entries that exist and those that their manifests add, in search order. */
  public static List<Path> withLibraries(List<String> entries) {
    Set<Path> places = new LinkedHashSet<>();
    entries.forEach(entry -> collect(Path.of(entry).toAbsolutePath().normalize(), places));
    return List.copyOf(places);
  }

  private static Stream<String> expand(String entry) {
    if (!new File(entry).getName().equals("*")) {
      return Stream.of(entry);
    }
    String prefix = entry.substring(0, entry.length() - 1);
    String[] jars = new File(prefix + ".").list((folder, name) -> name.endsWith(".jar"));
    if (jars == null || jars.length == 0) {
      throw new ScenarioException("--classpath: no jar matches '" + entry + "'");
    }
    return Stream.of(jars).sorted().map(name -> prefix + name);
  }

  private static void collect(Path place, Set<Path> places) {
    if (Files.exists(place) && places.add(place)) {
      libraries(place).forEach(library -> collect(library, places));
    }
  }

  /** The files that the manifest of a jar adds to the class path. */
  private static List<Path> libraries(Path place) {
    try (JarFile jar = new JarFile(place.toFile())) {
      return Optional.ofNullable(jar.getManifest())
          .map(manifest -> manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
          .stream()
          .flatMap(Pattern.compile(" +")::splitAsStream)
          .filter(name -> !name.isEmpty())
          .map(name -> place.toUri().resolve(name))
          .filter(uri -> "file".equals(uri.getScheme()))
          .map(Path::of)
          .toList();
    } catch (IOException | IllegalArgumentException noJar) {
      return List.of();
    }
  }
}
