package dev.faultline.protocols.counter.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** At rest, all servers have the same value of each counter. */
public final class Convergence extends RestingRule {
  public Convergence(List<NodeId> servers) {
    super(
        "convergence",
        "Servers that still differ when all is calm stay so, and what a client reads depends on whom it asks.",
        servers);
  }

  @Override
  boolean isBroken(String counter, List<Copy> copies, Verdicts verdicts) {
    Copy first = copies.getFirst();
    Optional<Copy> other =
        copies.stream().filter(copy -> copy.value() != first.value()).findFirst();
    other.ifPresent(second ->
        verdicts.violated(
            both(first.evidence(), second.evidence()),
            "at rest %s is %d at %s and %d at %s",
            counter,
            first.value(),
            first.server(),
            second.value(),
            second.server()));
    return other.isPresent();
  }
}
