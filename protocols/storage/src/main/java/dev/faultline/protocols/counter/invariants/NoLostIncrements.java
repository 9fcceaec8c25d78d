package dev.faultline.protocols.counter.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.counter.CounterFact.ChangeAsked;
import dev.faultline.protocols.counter.CounterFact.ChangeConfirmed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * At rest, a counter is the sum of the changes that were confirmed. One whose client heard nothing
 * may count or not, so the value lies in a range: a single number where all were confirmed.
 */
public final class NoLostIncrements extends RestingRule {
  /** By counter; looked up only. */
  private final Map<String, Range> ranges = new HashMap<>();

  private static final class Range {
    private long least;
    private long most;
    private List<Sighting> lastConfirmed = List.of();
  }

  public NoLostIncrements(List<NodeId> servers) {
    super(
        "no-lost-increments",
        "A client that was told that its change counts does not ask again. One that is lost, or counted twice, is wrong for ever.",
        servers);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    super.on(fact, node, verdicts);
    if (fact instanceof ChangeAsked(String counter, long delta)) {
      Range range = rangeOf(counter);
      range.least += Math.min(0, delta);
      range.most += Math.max(0, delta);
    } else if (fact instanceof ChangeConfirmed confirmed) {
      Range range = rangeOf(confirmed.counter());
      range.least += Math.max(0, confirmed.delta());
      range.most += Math.min(0, confirmed.delta());
      range.lastConfirmed = List.of(verdicts.sighting());
    }
  }

  private Range rangeOf(String counter) {
    return ranges.computeIfAbsent(counter, none -> new Range());
  }

  @Override
  boolean isBroken(String counter, List<Copy> copies, Verdicts verdicts) {
    Range range = rangeOf(counter);
    Optional<Copy> wrong =
        copies.stream()
            .filter(copy -> copy.value() < range.least || copy.value() > range.most)
            .findFirst();
    wrong.ifPresent(copy ->
        verdicts.violated(
            both(range.lastConfirmed, copy.evidence()),
            "at rest %s is %d at %s, and what clients did makes it %s %d",
            counter,
            copy.value(),
            copy.server(),
            copy.value() < range.least ? "at least" : "at most",
            copy.value() < range.least ? range.least : range.most));
    return wrong.isPresent();
  }
}
