package dev.faultline.protocols.counter.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.counter.CounterFact.ChangeAsked;
import dev.faultline.protocols.counter.CounterFact.ChangeConfirmed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that, at quiescence, a counter is the sum of the acknowledged changes. A change with an
 * unknown outcome may or may not count, so the expected value is a range.
 */
public final class NoLostIncrements extends QuiescentValueInvariant {
  /** The expected range of each counter; never iterated. */
  private final Map<String, Range> ranges = new HashMap<>();

  private static final class Range {
    private long min;
    private long max;
    private List<Sighting> lastConfirmed = List.of();
  }

  public NoLostIncrements(List<NodeId> servers) {
    super(
        "no-lost-increments",
        "A client does not repeat a change that was acknowledged. If that change is lost or counted twice, the counter stays wrong forever.",
        servers);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    super.on(fact, node, verdicts);
    if (fact instanceof ChangeAsked(String counter, long delta)) {
      Range range = rangeOf(counter);
      range.min += Math.min(0, delta);
      range.max += Math.max(0, delta);
    } else if (fact instanceof ChangeConfirmed confirmed) {
      Range range = rangeOf(confirmed.counter());
      range.min += Math.max(0, confirmed.delta());
      range.max += Math.min(0, confirmed.delta());
      range.lastConfirmed = List.of(verdicts.sighting());
    }
  }

  private Range rangeOf(String counter) {
    return ranges.computeIfAbsent(counter, none -> new Range());
  }

  @Override
  boolean isViolated(String counter, List<ReplicaValue> copies, Verdicts verdicts) {
    Range range = rangeOf(counter);
    Optional<ReplicaValue> wrong =
        copies.stream()
            .filter(copy -> copy.value() < range.min || copy.value() > range.max)
            .findFirst();
    wrong.ifPresent(copy ->
        verdicts.violated(
            mergeEvidence(range.lastConfirmed, copy.evidence()),
            ViolationMessage.of(
                "at quiescence the counter %s is %d on %s, but the clients' operations imply %s %d",
                counter,
                copy.value(),
                copy.server(),
                copy.value() < range.min ? "at least" : "at most",
                copy.value() < range.min ? range.min : range.max)));
    return wrong.isPresent();
  }
}
