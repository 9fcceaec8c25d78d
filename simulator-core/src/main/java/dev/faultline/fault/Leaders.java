package dev.faultline.fault;

import dev.faultline.history.LeaderSpan;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Notes who led when. Where leaderships do not follow each other, as with one proposer for each
 * key, there is nothing to note.
 */
final class Leaders {
  private static final int FEW = 20;

  private final List<LeaderSpan> over = new ArrayList<>();

  /** Those that lead at present: one, but for a moment or a bug. */
  private final List<LeaderSpan> present = new ArrayList<>();

  private long newest = Long.MIN_VALUE;
  private int inOrder;
  private int outOfOrder;

  void leads(NodeId node, long term, long now) {
    if (!areSuccession()) {
      return;
    }
    if (term > newest) {
      newest = term;
      inOrder++;
    } else {
      outOfOrder++;
    }
    for (LeaderSpan other : List.copyOf(present)) {
      if (other.term() < term || other.node().equals(node)) {
        end(other, now);
      }
    }
    present.add(new LeaderSpan(node, term, now, now));
    if (!areSuccession()) {
      over.clear();
      present.clear();
    }
  }

  private boolean areSuccession() {
    return outOfOrder < FEW || outOfOrder < inOrder;
  }

  /** Does this node lead at present? */
  boolean isOneOf(NodeId node) {
    for (int i = 0; i < present.size(); i++) {
      if (present.get(i).node().equals(node)) {
        return true;
      }
    }
    return false;
  }

  void stepsDown(NodeId node, long now) {
    for (LeaderSpan span : List.copyOf(present)) {
      if (span.node().equals(node)) {
        end(span, now);
      }
    }
  }

  private void end(LeaderSpan span, long now) {
    present.remove(span);
    over.add(new LeaderSpan(span.node(), span.term(), span.from(), now));
  }

  /**
   * All of them, by their beginning.
   *
   * @param faults of the run: who is stopped leads no longer
   * @param until when the run ended
   */
  List<LeaderSpan> spans(List<FaultSpan> faults, long until) {
    List<FaultSpan> stops = faults.stream().filter(FaultSpan::takesNodesDown).toList();
    List<LeaderSpan> spans = new ArrayList<>(over);
    present.forEach(
        span -> spans.add(new LeaderSpan(span.node(), span.term(), span.from(), until)));
    spans.sort(Comparator.comparingLong(LeaderSpan::from));
    return spans.stream().map(span -> untilStopped(span, stops)).toList();
  }

  private static LeaderSpan untilStopped(LeaderSpan span, List<FaultSpan> stops) {
    long to =
        stops.stream()
            .filter(stop -> stop.nodes().contains(span.node()))
            .mapToLong(FaultSpan::from)
            .filter(stopped -> span.from() <= stopped && stopped < span.to())
            .min()
            .orElse(span.to());
    return new LeaderSpan(span.node(), span.term(), span.from(), to);
  }
}
