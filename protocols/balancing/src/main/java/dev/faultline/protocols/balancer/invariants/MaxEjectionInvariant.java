package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.balancer.health.HealthFact.Ejected;
import dev.faultline.protocols.balancer.health.HealthFact.Readmitted;
import dev.faultline.protocols.balancer.health.HealthFact.Watching;
import dev.faultline.protocols.balancer.health.OutlierSettings;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/** Checks that no node ejects more of its hosts at once than {@code maxShare} allows. */
final class MaxEjectionInvariant extends NamedInvariant {
  private final OutlierSettings settings;
  private final Map<NodeId, Incarnation> incarnations = new TreeMap<>();

  private record Incarnation(int hosts, SequencedMap<NodeId, Sighting> ejected) {}

  MaxEjectionInvariant(OutlierSettings settings) {
    super(
        "balancer/ejections-capped",
        "Each ejection puts more load on the remaining servers, until they fail too.",
        List.of(Watching.class, Ejected.class, Readmitted.class));
    this.settings = settings;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof Ejected ejected
        ? Optional.of(new FactAssertion("the ejections of " + node, ejected.suspect().name()))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Watching(int hosts)) {
      incarnations.put(node, new Incarnation(hosts, new LinkedHashMap<>()));
    }
    Incarnation incarnation = Objects.requireNonNull(incarnations.get(node));
    if (fact instanceof Readmitted(NodeId host)) {
      incarnation.ejected().remove(host);
    } else if (fact instanceof Ejected ejected) {
      incarnation.ejected().put(ejected.suspect(), verdicts.sighting());
      if (!settings.allows(incarnation.ejected().size(), incarnation.hosts())) {
        verdicts.violated(
            List.copyOf(incarnation.ejected().values()),
            ViolationMessage.of(
                "%s has ejected %d of %d servers, more than the 'maxShare' of %s",
                node, incarnation.ejected().size(), incarnation.hosts(), settings.maxShare()));
      }
    }
  }
}
