package dev.faultline.compat;

import dev.faultline.documentation.Modules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The product's public types, and the status that {@code @API} gives them. */
final class DeclaredApi {
  static final String PREFIX = "dev.faultline.";

  /** Whether tests rewrite the files that list the stable API. */
  static final boolean UPDATE = Boolean.getBoolean("faultline.api.update");

  static final String HOW_TO_UPDATE = "run StableApiTest with -Dfaultline.api.update=true";

  /** The qualified name of every source file of the product, {@code package-info} included. */
  static final List<String> SOURCES = sources();

  /** Every type that users can name, nested ones included, sorted by name. */
  static final List<Class<?>> TYPES =
      SOURCES.stream()
          .filter(name -> !name.endsWith("package-info"))
          .flatMap(name -> find(name).stream())
          .flatMap(DeclaredApi::withNested)
          .filter(Signatures::isVisible)
          .sorted(Comparator.comparing(Class::getName))
          .toList();

  private static final Pattern TYPE_NAME = Pattern.compile("([a-z]\\w*\\.)+[A-Z][\\w$]*");

  private DeclaredApi() {}

  /** A nested type without a mark of its own has the status of the enclosing type. */
  static boolean isStable(Class<?> type) {
    API mark = type.getDeclaredAnnotation(API.class);
    if (mark != null) {
      return mark.status() == API.Status.STABLE;
    }
    return type.getEnclosingClass() != null && isStable(type.getEnclosingClass());
  }

  static List<Class<?>> stableTypes() {
    return TYPES.stream().filter(DeclaredApi::isStable).toList();
  }

  static boolean isMarkedInternal(String packageName) {
    return find(packageName + ".package-info").filter(Signatures::isInternal).isPresent();
  }

  /** Returns the internal types among the qualified names in a text. */
  static List<String> internalTypesIn(String text) {
    return TYPE_NAME
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(name -> name.startsWith(PREFIX))
        .filter(name -> find(name).filter(named -> !isStable(named)).isPresent())
        .toList();
  }

  /** Returns the internal types that a user has to name in order to implement a type. */
  static List<String> requiredInternalTypes(Class<?> type) {
    return Signatures.isExtensible(type)
        ? Signatures.abstractMethods(type)
            .flatMap(method -> internalTypesIn(method.toGenericString()).stream())
            .distinct()
            .sorted()
            .toList()
        : List.of();
  }

  static Optional<Class<?>> find(String name) {
    try {
      return Optional.of(Signatures.load(name));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }

  /** Returns the files below a folder whose names end in the suffix, sorted. */
  static List<Path> files(Path folder, String suffix) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type), Arrays.stream(type.getDeclaredClasses()).flatMap(DeclaredApi::withNested));
  }

  private static List<String> sources() {
    List<String> names = new ArrayList<>();
    try {
      for (Path module : Modules.ofDefaultBuild()) {
        // The assertions have no annotations; AssertionsTest pins their signatures.
        if (!module.endsWith("scenarios/testkit") && !module.endsWith("assertions")) {
          Path folder = Release.ROOT.resolve(module).resolve("src/main/java");
          for (Path file : files(folder, ".java")) {
            String path = folder.relativize(file).toString();
            names.add(path.replaceFirst("\\.java$", "").replaceAll("[/\\\\]", "."));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return List.copyOf(names);
  }
}
