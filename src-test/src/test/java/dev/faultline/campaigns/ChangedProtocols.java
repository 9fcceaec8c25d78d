package dev.faultline.campaigns;

import dev.faultline.library.BuiltInModels;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the protocols whose scores a change can affect. */
final class ChangedProtocols {
  /** These stand for all protocols when shared code changes. */
  static final List<String> SAMPLE = List.of("lock", "two-phase-commit");

  private static final Pattern SHARED =
      Pattern.compile("simulator-core/.*|protocols/kit|scenarios/(language|campaigns)");

  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
  private static final String PROVIDERS =
      "src/main/resources/META-INF/services/" + Protocol.class.getName();

  private ChangedProtocols() {}

  /**
   * Returns the protocols of the changed families and of those that depend on them, and the sample
   * if shared code changed.
   *
   * @param changed folders such as {@code protocols/kafka}, separated by commas; empty if it is not
   *     known what changed
   */
  static List<String> of(String changed) {
    List<String> folders = List.of(changed.split(","));
    boolean withSample = changed.isEmpty() || folders.stream().anyMatch(SHARED.asMatchPredicate());
    List<String> classes =
        folders.stream()
            .filter(ChangedProtocols::isFamily)
            .flatMap(ChangedProtocols::withDependents)
            .flatMap(ChangedProtocols::providers)
            .toList();
    return BuiltInModels.names().stream()
        .filter(name ->
            (withSample && SAMPLE.contains(name))
                || classes.contains(Scenarios.PROTOCOLS.require(name).getClass().getName()))
        .toList();
  }

  /** Returns the class names of the protocols that a module provides. */
  static Stream<String> providers(String module) {
    return lines(module, PROVIDERS);
  }

  private static boolean isFamily(String folder) {
    return providers(folder).findAny().isPresent();
  }

  private static Stream<String> withDependents(String module) {
    String dependency = "<artifactId>" + module.replace('/', '-') + "</artifactId>";
    Stream<String> dependents =
        lines("protocols", "pom.xml")
            .flatMap(line -> MODULE.matcher(line).results())
            .map(name -> "protocols/" + name.group(1))
            .filter(other -> !other.equals(module))
            .filter(other -> lines(other, "pom.xml").anyMatch(line -> line.contains(dependency)));
    return Stream.concat(Stream.of(module), dependents.flatMap(ChangedProtocols::withDependents));
  }

  private static Stream<String> lines(String module, String name) {
    Path file = Scenarios.ROOT.resolve(module).resolve(name);
    try {
      return Files.exists(file) ? Files.readAllLines(file).stream() : Stream.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
