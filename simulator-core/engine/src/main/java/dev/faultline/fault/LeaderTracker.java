package dev.faultline.fault;

import dev.faultline.history.LeaderSpan;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which node was the leader at each time. It records nothing if the system has no single
 * sequence of terms, for example if each key has its own proposer.
 */
final class LeaderTracker {
  private static final int OUT_OF_ORDER_LIMIT = 20;

  private final List<LeaderSpan> ended = new ArrayList<>();

  /** The current leaders; there is more than one only briefly, or because of a bug. */
  private final List<LeaderSpan> current = new ArrayList<>();

  private long newest = Long.MIN_VALUE;
  private int inOrder;
  private int outOfOrder;

  void becameLeader(NodeId node, long term, long now) {
    if (!areTermsSequential()) {
      return;
    }
    if (term > newest) {
      newest = term;
      inOrder++;
    } else {
      outOfOrder++;
    }
    for (LeaderSpan other : List.copyOf(current)) {
      if (other.term() < term || other.node().equals(node)) {
        end(other, now);
      }
    }
    current.add(new LeaderSpan(node, term, now, now));
    if (!areTermsSequential()) {
      ended.clear();
      current.clear();
    }
  }

  private boolean areTermsSequential() {
    return outOfOrder < OUT_OF_ORDER_LIMIT || outOfOrder < inOrder;
  }

  boolean isLeader(NodeId node) {
    for (int i = 0; i < current.size(); i++) {
      if (current.get(i).node().equals(node)) {
        return true;
      }
    }
    return false;
  }

  void stepsDown(NodeId node, long now) {
    for (LeaderSpan span : List.copyOf(current)) {
      if (span.node().equals(node)) {
        end(span, now);
      }
    }
  }

  private void end(LeaderSpan span, long now) {
    current.remove(span);
    ended.add(new LeaderSpan(span.node(), span.term(), span.from(), now));
  }

  /** Returns all periods of leadership by start time; a fault that stops the leader ends one. */
  List<LeaderSpan> spans(List<FaultSpan> faults, long until) {
    Map<NodeId, NavigableSet<Long>> stops = new HashMap<>();
    for (FaultSpan fault : faults) {
      if (fault.takesNodesDown()) {
        for (NodeId node : fault.nodes()) {
          stops.computeIfAbsent(node, first -> new TreeSet<>()).add(fault.from());
        }
      }
    }
    List<LeaderSpan> spans = new ArrayList<>(ended);
    current.forEach(
        span -> spans.add(new LeaderSpan(span.node(), span.term(), span.from(), until)));
    spans.sort(Comparator.comparingLong(LeaderSpan::from));
    return spans.stream().map(span -> untilStopped(span, stops.get(span.node()))).toList();
  }

  private static LeaderSpan untilStopped(LeaderSpan span, @Nullable NavigableSet<Long> stops) {
    Long stopped = stops == null ? null : stops.ceiling(span.from());
    long to = stopped == null ? span.to() : Math.min(stopped, span.to());
    return new LeaderSpan(span.node(), span.term(), span.from(), to);
  }
}
