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
  static final List<String> SAMPLE =
      List.of("link", "lock", "quorum-store", "raft", "two-phase-commit");

  private static final Pattern SHARED =
      Pattern.compile("simulator-core/.*|protocols/kit|scenarios/(language|campaigns)");

  private static final String PROVIDERS =
      "src/main/resources/META-INF/services/" + Protocol.class.getName();

  private ChangedProtocols() {}

  /**
   * Returns the protocols of the changed families, and the sample if shared code changed.
   *
   * @param changed folders such as {@code protocols/kafka}, separated by commas; empty if it is not
   *     known what changed
   */
  static List<String> of(String changed) {
    List<String> folders = List.of(changed.split(","));
    boolean withSample = changed.isEmpty() || folders.stream().anyMatch(SHARED.asMatchPredicate());
    List<String> classes = folders.stream().flatMap(ChangedProtocols::providers).toList();
    return BuiltInModels.names().stream()
        .filter(name ->
            (withSample && SAMPLE.contains(name))
                || classes.contains(Scenarios.PROTOCOLS.require(name).getClass().getName()))
        .toList();
  }

  private static Stream<String> providers(String module) {
    Path file = Scenarios.ROOT.resolve(module).resolve(PROVIDERS);
    try {
      return Files.exists(file) ? Files.readAllLines(file).stream() : Stream.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
