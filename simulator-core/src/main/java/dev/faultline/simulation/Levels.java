package dev.faultline.simulation;

import dev.faultline.history.LevelCurve;
import dev.faultline.history.LevelCurve.Change;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/** Adds up the levels that nodes report. */
final class Levels {
  /** In the order in which they were first reported, which is that of charts. */
  private final SequencedMap<String, Sum> sums = new LinkedHashMap<>();

  /** The additional sessions that have reported a level, by their machine. */
  private final Map<NodeId, Set<NodeId>> sessions = new HashMap<>();

  private static final class Sum {
    /** What each node reported last; looked up, never iterated. */
    private final Map<NodeId, Long> latest = new HashMap<>();

    private final List<Change> changes = new ArrayList<>();
    private final Optional<String> comparedAs;
    private final boolean outlivesCrashes;
    private final boolean isOpinion;

    /** Of an opinion, how many nodes hold each value. */
    private final NavigableMap<Long, Integer> held = new TreeMap<>();

    private long total;

    /** One that is like this. */
    Sum(Level level) {
      this.comparedAs = level.comparedAs();
      this.outlivesCrashes = level.outlivesCrashes();
      this.isOpinion = level.isOpinion();
    }

    void set(NodeId node, long value, long now) {
      Long before = latest.put(node, value);
      replace(before == null ? 0 : before, value, now);
    }

    void stopped(NodeId node, long now) {
      Long before = outlivesCrashes ? null : latest.remove(node);
      if (before != null) {
        replace(before, 0, now);
      }
    }

    private long greatestAfter(long before, long value) {
      held.computeIfPresent(before, (same, nodes) -> nodes == 1 ? null : nodes - 1);
      held.merge(value, 1, Integer::sum);
      return held.lastKey();
    }

    private void replace(long before, long value, long now) {
      long difference = isOpinion ? greatestAfter(before, value) - total : value - before;
      total += difference;
      if (difference != 0 || changes.isEmpty()) {
        changes.add(new Change(now, total));
      }
    }
  }

  /** A node that is up reported a level. */
  void on(Level level, NodeId node, long now) {
    Sum sum = sums.get(level.level());
    if (sum == null) {
      sum = new Sum(level);
      sums.put(level.level(), sum);
    }
    sum.set(node, level.value(), now);
  }

  /** A session of a client that is up reported a level; it ends with the client's machine. */
  void on(Level level, NodeId session, NodeId machine, long now) {
    if (!session.equals(machine)) {
      sessions.computeIfAbsent(machine, first -> new LinkedHashSet<>()).add(session);
    }
    on(level, session, now);
  }

  /** A node stopped: it has nothing any more, but for what outlives crashes. */
  void stopped(NodeId node, long now) {
    sums.values().forEach(sum -> sum.stopped(node, now));
    Set<NodeId> ended = sessions.remove(node);
    if (ended != null) {
      ended.forEach(session -> stopped(session, now));
    }
  }

  /** All of them. */
  List<LevelCurve> curves() {
    return sums.entrySet().stream()
        .map(sum -> new LevelCurve(sum.getKey(), sum.getValue().changes, sum.getValue().comparedAs))
        .toList();
  }
}
