package dev.faultline.protocols.transactions.commitment;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the longest time for which one transaction was in doubt at one participant: from its yes
 * vote until it applied the decision, including any time in which the participant was down.
 *
 * <p>It stops at the end of the fault phase, because the recovery phase would end a wait that the
 * scenario's faults do not.
 */
public final class InDoubtTimeCollector implements MetricCollector {
  private static final Metric LONGEST =
      new Metric("longestInDoubt", "longest time in doubt", MetricUnit.NANOSECONDS);
  private static final long NONE = -1;

  private final long warmUpNanos;
  private final long durationNanos;

  /** Since when each participant is in doubt about each transaction. */
  private final Map<NodeId, Map<Txid, Long>> since = new TreeMap<>();

  private long longestEnded = NONE;

  public InDoubtTimeCollector(long warmUpNanos, long durationNanos) {
    this.warmUpNanos = warmUpNanos;
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(LONGEST);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(VotedYes.class, InDoubt.class, Finished.class, DoubtLevel.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    Map<Txid, Long> open = since.computeIfAbsent(node, first -> new HashMap<>());
    switch (fact) {
      case VotedYes(Txid id) -> open.putIfAbsent(id, time);
      case InDoubt(Txid id) -> open.putIfAbsent(id, time);
      case Finished finished when open.containsKey(finished.id()) ->
          ended(open.remove(finished.id()), time);
      // A participant that has lost its log never finishes the transactions in it.
      case DoubtLevel(long count) when count == 0 -> {
        open.values().forEach(start -> ended(start, time));
        open.clear();
      }
      default -> {}
    }
  }

  private void ended(long start, long time) {
    if (time >= warmUpNanos) {
      longestEnded = Math.max(longestEnded, time - start);
    }
  }

  @Override
  public Measurements measure(long end) {
    return new Measurements(List.of(longest(Math.min(end, durationNanos))), List.of(), List.of());
  }

  private MetricValue longest(long end) {
    long longestOpen =
        since.values().stream()
            .flatMap(open -> open.values().stream())
            .mapToLong(start -> end - start)
            .max()
            .orElse(NONE);
    if (longestOpen > longestEnded) {
      return LONGEST.atLeast(longestOpen, "still in doubt at the end");
    }
    return longestEnded == NONE
        ? LONGEST.unmeasured("no participant voted to commit")
        : LONGEST.exactly(longestEnded);
  }
}
