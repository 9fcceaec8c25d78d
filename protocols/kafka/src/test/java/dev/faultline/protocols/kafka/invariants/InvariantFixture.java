package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.CheckResult;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.protocols.kafka.fixtures.FactScript;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Replays a script through all invariants. Tests may extend it or change settings, and replay. */
abstract class InvariantFixture {
  final SetupBuilder settings = new SetupBuilder();
  final FactScript script = new FactScript();

  final Set<Property> violations() {
    return violated(replay());
  }

  final Set<Property> violationsAtRest() {
    InvariantRunner invariantRunner = replay();
    invariantRunner.atRest(0, 0);
    return violated(invariantRunner);
  }

  final CheckResult result(Property property) {
    return result(replay(), property);
  }

  private static CheckResult result(InvariantRunner invariantRunner, Property property) {
    return invariantRunner.results().stream()
        .filter(each -> each.name().equals(property.checkName()))
        .findFirst()
        .orElseThrow();
  }

  final Optional<String> waiverAtRest(Property property) {
    InvariantRunner invariantRunner = replay();
    invariantRunner.atRest(0, 0);
    return result(invariantRunner, property).why();
  }

  final InvariantRunner replay() {
    InvariantRunner invariantRunner = new InvariantRunner(KafkaInvariants.of(settings.build()));
    script
        .sightings()
        .forEach(seen -> invariantRunner.on(seen.fact(), seen.node(), seen.time(), seen.event()));
    return invariantRunner;
  }

  private static Set<Property> violated(InvariantRunner invariantRunner) {
    Set<Property> violated = EnumSet.noneOf(Property.class);
    for (Violation violation : invariantRunner.violations()) {
      violated.add(
          Stream.of(Property.values())
              .filter(each -> each.checkName().equals(violation.check()))
              .findFirst()
              .orElseThrow(() -> new AssertionError(violation.message())));
    }
    return violated;
  }
}
