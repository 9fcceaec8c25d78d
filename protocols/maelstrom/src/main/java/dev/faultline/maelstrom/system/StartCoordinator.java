package dev.faultline.maelstrom.system;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Lets the nodes of a run start one after another, and tells when all have passed a step. */
final class StartCoordinator {

  /**
   * Nodes that started together would fire their periodic timers in step, which slows gossip. They
   * would also seed their generators with the same time.
   */
  private static final long SPACING_NANOS = 20_000_000;

  /** The most by which the last of many nodes is late. */
  private static final long SPREAD_NANOS = 1_000_000_000;

  private final List<NodeId> nodes;
  private final List<NodeId> order;
  private final Map<NodeId, Integer> incarnations = new TreeMap<>();
  private final Set<NodeId> uninitialized;
  private final Set<NodeId> unready;
  private final Map<NodeId, Runnable> waiting = new TreeMap<>();

  StartCoordinator(List<NodeId> nodes, RandomGenerator random) {
    this.nodes = nodes;
    this.order = new ArrayList<>(nodes);
    Collections.shuffle(order, random);
    this.uninitialized = new TreeSet<>(nodes);
    this.unready = new TreeSet<>(nodes);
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

  /** Notes a node's reply to {@code init}, and calls {@code wake} once all have replied. */
  void initialized(NodeId node, Runnable wake) {
    waiting.put(node, wake);
    uninitialized.remove(node);
    if (uninitialized.isEmpty()) {
      waiting.values().forEach(Runnable::run);
      waiting.clear();
    }
  }

  /** Notes that a node is ready, and returns whether that completes the set-up of the run. */
  boolean ready(NodeId node) {
    return unready.remove(node) && unready.isEmpty();
  }

  void ended(NodeId node) {
    waiting.remove(node);
  }
}
