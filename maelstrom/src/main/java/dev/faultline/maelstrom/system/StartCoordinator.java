package dev.faultline.maelstrom.system;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Lets the nodes of a run start one after another, and pass each stage of the set-up together. */
final class StartCoordinator {
  /** What all nodes must have answered before any goes on. */
  enum Stage {
    INIT,
    SET_UP
  }

  private record Waiter(Stage stage, Runnable wake) {}

  /** Nodes start in different milliseconds, because programs seed generators from the time. */
  private static final long SPACING_NANOS = 1_000_000;

  /** The most by which the last of many nodes is late. */
  private static final long SPREAD_NANOS = 50_000_000;

  private final List<NodeId> nodes;
  private final List<NodeId> order;
  private final Map<NodeId, Integer> incarnations = new TreeMap<>();
  private final Map<Stage, Set<NodeId>> missing = new EnumMap<>(Stage.class);
  private final Map<NodeId, Waiter> waiting = new TreeMap<>();

  StartCoordinator(List<NodeId> nodes, RandomGenerator random) {
    this.nodes = nodes;
    this.order = new ArrayList<>(nodes);
    Collections.shuffle(order, random);
    for (Stage stage : Stage.values()) {
      missing.put(stage, new TreeSet<>(nodes));
    }
  }

  /** Counts an incarnation of a node, and returns a number that no other process of the run has. */
  int nextProcessNumber(NodeId node) {
    return (incarnations.merge(node, 1, Integer::sum) - 1) * nodes.size() + nodes.indexOf(node);
  }

  boolean hasRestarted(NodeId node) {
    return incarnations.getOrDefault(node, 0) > 1;
  }

  long startDelayNanos(NodeId node, RandomGenerator random) {
    long spacing = Math.min(SPACING_NANOS, SPREAD_NANOS / nodes.size());
    return order.indexOf(node) * spacing + random.nextLong(spacing);
  }

  /**
   * Notes that a node has passed a stage, and calls {@code wake} once all have, which may be now.
   */
  void passed(Stage stage, NodeId node, Runnable wake) {
    waiting.put(node, new Waiter(stage, wake));
    leave(stage, node);
  }

  /** Keeps the others from waiting for a node that a fault has stopped or paused. */
  void excuse(NodeId node) {
    for (Stage stage : Stage.values()) {
      leave(stage, node);
    }
  }

  void ended(NodeId node) {
    waiting.remove(node);
    excuse(node);
  }

  private void leave(Stage stage, NodeId node) {
    Set<NodeId> others = Objects.requireNonNull(missing.get(stage));
    others.remove(node);
    if (others.isEmpty()) {
      waiting.values().stream()
          .filter(waiter -> waiter.stage() == stage)
          .forEach(waiter -> waiter.wake().run());
      waiting.values().removeIf(waiter -> waiter.stage() == stage);
    }
  }
}
