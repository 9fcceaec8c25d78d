package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.balancer.health.HealthFact.Panic;
import dev.faultline.protocols.balancer.health.HealthFact.PickedWhileOut;
import dev.faultline.protocols.balancer.health.HealthFact.Watching;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that an unhealthy, ejected or draining host is picked only in panic mode. A policy that
 * caches hosts can violate this.
 */
final class HealthyHostPickInvariant extends NamedInvariant {
  /** The levels in panic mode at each node; never iterated. */
  private final Map<NodeId, BitSet> panicking = new HashMap<>();

  HealthyHostPickInvariant() {
    super(
        "balancer/health-respected",
        "A request to a server that is known to be unavailable may be lost, although others could serve it.",
        List.of(Watching.class, Panic.class, PickedWhileOut.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    if (fact instanceof PickedWhileOut picked) {
      return claimOf(node, picked.host(), "picked");
    }
    return fact instanceof Detection detection
        ? claimOf(node, detection.suspect(), "out")
        : Optional.empty();
  }

  private static Optional<FactAssertion> claimOf(NodeId node, NodeId host, String value) {
    return Optional.of(new FactAssertion(host + " at " + node, value));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    BitSet levels = panicking.computeIfAbsent(node, any -> new BitSet());
    if (fact instanceof Watching) {
      levels.clear();
    } else if (fact instanceof Panic(int level, boolean on)) {
      levels.set(level, on);
    } else if (fact instanceof PickedWhileOut(NodeId host, int level) && !levels.get(level)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s picked the unhealthy or ejected host %s, although it is not in panic mode",
              node, host));
    }
  }
}
