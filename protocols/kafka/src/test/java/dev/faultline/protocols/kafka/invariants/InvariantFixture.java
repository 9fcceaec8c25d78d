package dev.faultline.protocols.kafka.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Verdict;
import dev.faultline.protocols.kafka.fixtures.FactScript;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import java.util.List;
import java.util.Optional;

/** Replays a script through all invariants. Tests may extend it or change settings, and replay. */
abstract class InvariantFixture {
  private static final String PREFIX = "kafka/";

  final SetupBuilder settings = new SetupBuilder();
  final FactScript script = new FactScript();

  final List<String> violations() {
    return violated(replay());
  }

  final List<String> violationsAtRest() {
    InvariantRunner runner = replay();
    runner.atRest(0, 0);
    return violated(runner);
  }

  final CheckResult result(String property) {
    return result(replay(), property);
  }

  private static CheckResult result(InvariantRunner runner, String property) {
    return runner.results().stream()
        .filter(each -> each.name().equals(PREFIX + property))
        .findFirst()
        .orElseThrow();
  }

  final Optional<String> waiverAtRest(String property) {
    InvariantRunner runner = replay();
    runner.atRest(0, 0);
    return result(runner, property).why();
  }

  final InvariantRunner replay() {
    InvariantRunner runner = new InvariantRunner(KafkaInvariants.of(settings.build()));
    script
        .sightings()
        .forEach(seen -> runner.on(seen.fact(), seen.node(), seen.time(), seen.event()));
    return runner;
  }

  /** Returns the names of the violated invariants without their prefix, in the order of results. */
  private static List<String> violated(InvariantRunner runner) {
    assertThat(runner.violations()).allMatch(violation -> violation.check().startsWith(PREFIX));
    return runner.results().stream()
        .filter(result -> result.verdict() == Verdict.VIOLATION)
        .map(result -> result.name().substring(PREFIX.length()))
        .toList();
  }
}
