package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.balancer.BalancerFact.Picked;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that each server gets its configured number of requests in every round-robin cycle. The
 * upper bound suffices: if no server gets more, none gets fewer.
 */
final class RoundRobinWeightInvariant extends NamedInvariant {
  private final long length;

  // The quota of each server; never iterated.
  private final Map<NodeId, Quota> quotas = new HashMap<>();
  private final Map<NodeId, Cycle> cycles = new HashMap<>();

  private record Quota(int index, int turns) {}

  private final class Cycle {
    private final int session;
    private final int[] turns = new int[quotas.size()];
    private long picks;

    Cycle(int session) {
      this.session = session;
    }
  }

  RoundRobinWeightInvariant(Route route) {
    super(
        "balancer/weights-respected",
        "A server that gets more than its share is overloaded while others have spare capacity.",
        List.of(Picked.class));
    route
        .hosts()
        .forEach(host -> quotas.put(host, new Quota(quotas.size(), route.turnsPerCycle(host))));
    this.length = route.hosts().stream().mapToLong(route::turnsPerCycle).sum();
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof Picked picked
        ? Optional.of(new FactAssertion("the cycle of " + node, picked.server().name()))
        : Optional.empty();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Picked picked = (Picked) fact;
    Cycle cycle = cycles.get(node);
    if (cycle == null || cycle.session != picked.session() || cycle.picks == length) {
      cycle = new Cycle(picked.session());
      cycles.put(node, cycle);
    }
    cycle.picks++;
    Quota quota = quotas.get(picked.server());
    if (quota == null || ++cycle.turns[quota.index()] > quota.turns()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s sent %s more than its share of %d of the %d requests in a round-robin cycle",
              node, picked.server(), quota == null ? 0 : quota.turns(), length));
    }
  }
}
