package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kafka.fixtures.FactScript;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Replays a script through all invariants. Tests may extend it or change settings, and replay. */
abstract class InvariantFixture {
  final SetupBuilder settings = new SetupBuilder();
  final FactScript script = new FactScript();

  private record Collector(Invariant invariant, Sighting sighting, Set<Property> violations)
      implements Verdicts {
    @Override
    public void violated(List<Sighting> evidence, String format, Object... args) {
      violations.add(
          Stream.of(Property.values())
              .filter(each -> each.checkName().equals(invariant.name()))
              .findFirst()
              .orElseThrow());
    }
  }

  final Set<Property> violations() {
    return replay(KafkaInvariants.of(settings.build()));
  }

  final Set<Property> violationsAtRest() {
    List<Invariant> invariants = KafkaInvariants.of(settings.build());
    Set<Property> violations = replay(invariants);
    invariants.stream()
        .filter(Invariant::judgesRest)
        .forEach(
            each -> each.atRest(new Collector(each, script.sightings().getLast(), violations)));
    return violations;
  }

  final <T> T replayed(Property property, Class<T> type) {
    List<Invariant> invariants = KafkaInvariants.of(settings.build());
    replay(invariants);
    return type.cast(
        invariants.stream()
            .filter(each -> each.name().equals(property.checkName()))
            .findFirst()
            .orElseThrow());
  }

  private Set<Property> replay(List<Invariant> invariants) {
    Set<Property> violations = EnumSet.noneOf(Property.class);
    for (Sighting seen : script.sightings()) {
      for (Invariant invariant : invariants) {
        if (invariant.observes().stream().anyMatch(type -> type.isInstance(seen.fact()))) {
          invariant.on(seen.fact(), seen.node(), new Collector(invariant, seen, violations));
        }
      }
    }
    return violations;
  }
}
