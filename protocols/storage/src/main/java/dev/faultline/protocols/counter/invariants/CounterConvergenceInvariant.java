package dev.faultline.protocols.counter.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Checks that, at quiescence, all servers have the same value for each counter. */
public final class CounterConvergenceInvariant extends QuiescentValueInvariant {
  public CounterConvergenceInvariant(List<NodeId> servers) {
    super(
        "convergence",
        "Servers that still differ after recovery will never converge, so the value that a client reads depends on the server that it asks.",
        servers);
  }

  @Override
  boolean isViolated(String counter, List<ReplicaValue> copies, Verdicts verdicts) {
    ReplicaValue first = copies.getFirst();
    Optional<ReplicaValue> other =
        copies.stream().filter(copy -> copy.value() != first.value()).findFirst();
    other.ifPresent(second ->
        verdicts.violated(
            mergeEvidence(first.evidence(), second.evidence()),
            ViolationMessage.of(
                "at quiescence the counter %s is %d on %s, but %d on %s",
                counter, first.value(), first.server(), second.value(), second.server())));
    return other.isPresent();
  }
}
