package dev.faultline.simulation;

import dev.faultline.history.GaugeSeries;
import dev.faultline.history.GaugeSeries.Change;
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

/** Aggregates the gauges ({@link Level} facts) that nodes report. */
final class GaugeAggregator {
  /** The gauges in order of first report, which is also their order in charts. */
  private final SequencedMap<String, Gauge> gauges = new LinkedHashMap<>();

  /** By client machine, the client's additional sessions that have reported a gauge. */
  private final Map<NodeId, Set<NodeId>> sessions = new HashMap<>();

  private static final class Gauge {
    /** The last value that each node reported; never iterated. */
    private final Map<NodeId, Long> latest = new HashMap<>();

    private final List<Change> changes = new ArrayList<>();
    private final Optional<String> comparedAs;
    private final boolean outlivesCrashes;
    private final boolean isOpinion;

    /** How many nodes report each value; only used if the gauge is the maximum over nodes. */
    private final NavigableMap<Long, Integer> nodesByValue = new TreeMap<>();

    private long total;

    Gauge(Level level) {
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

    private long maxAfter(long before, long value) {
      nodesByValue.computeIfPresent(before, (same, nodes) -> nodes == 1 ? null : nodes - 1);
      nodesByValue.merge(value, 1, Integer::sum);
      return nodesByValue.lastKey();
    }

    private void replace(long before, long value, long now) {
      long difference = isOpinion ? maxAfter(before, value) - total : value - before;
      total += difference;
      if (difference != 0 || changes.isEmpty()) {
        changes.add(new Change(now, total));
      }
    }
  }

  /** Records a gauge value reported by a running node. */
  void on(Level level, NodeId node, long now) {
    Gauge gauge = gauges.get(level.level());
    if (gauge == null) {
      gauge = new Gauge(level);
      gauges.put(level.level(), gauge);
    }
    gauge.set(node, level.value(), now);
  }

  /** Records a gauge value of a client session; it is dropped when the client's machine stops. */
  void on(Level level, NodeId session, NodeId machine, long now) {
    if (!session.equals(machine)) {
      sessions.computeIfAbsent(machine, first -> new LinkedHashSet<>()).add(session);
    }
    on(level, session, now);
  }

  /** Drops the gauge values of a stopped node, except those that survive crashes. */
  void stopped(NodeId node, long now) {
    gauges.values().forEach(gauge -> gauge.stopped(node, now));
    Set<NodeId> ended = sessions.remove(node);
    if (ended != null) {
      ended.forEach(session -> stopped(session, now));
    }
  }

  List<GaugeSeries> curves() {
    return gauges.entrySet().stream()
        .map(gauge ->
            new GaugeSeries(gauge.getKey(), gauge.getValue().changes, gauge.getValue().comparedAs))
        .toList();
  }
}
