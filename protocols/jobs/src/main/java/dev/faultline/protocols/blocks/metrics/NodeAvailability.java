package dev.faultline.protocols.blocks.metrics;

import dev.faultline.protocols.blocks.BlockFact.BecameActive;
import dev.faultline.protocols.blocks.BlockFact.DataNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.NameNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.NodeExpired;
import dev.faultline.protocols.blocks.BlockFact.NodeRegistered;
import dev.faultline.protocols.blocks.BlockFact.StalenessChanged;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.BitSet;

/**
 * Which data nodes count for replication: those that run, unless the active name node has declared
 * them dead.
 */
final class NodeAvailability {
  /** Receives a data node whose availability has changed, and when that began. */
  interface Listener {
    void changed(int node, long since, long now);
  }

  private final BlockStoreClusterSetup cluster;
  private final Listener listener;
  private final BitSet down = new BitSet();

  /** By name node. */
  private final NodeIdMap<BitSet> expired = new NodeIdMap<>();

  /** By name node. */
  private final NodeIdMap<BitSet> stale = new NodeIdMap<>();

  private BitSet staleAtActive = new BitSet();
  private final BitSet unavailable = new BitSet();
  private BitSet declaredDead = new BitSet();
  private long epoch;

  NodeAvailability(BlockStoreClusterSetup cluster, Listener listener) {
    this.cluster = cluster;
    this.listener = listener;
  }

  boolean isAvailable(int node) {
    return !unavailable.get(node);
  }

  /**
   * Returns whether a node counts as available, although the active name node does not hear from
   * it.
   */
  boolean hasSuspect() {
    return staleAtActive.stream().anyMatch(this::isAvailable);
  }

  void on(Fact fact, NodeId reporter, long time) {
    switch (fact) {
      case Crashed crashed -> set(down, reporter, true, time, time);
      case DataNodeStarted started -> set(down, reporter, false, time, time);
      case NodeExpired(NodeId node, long silentNanos) ->
          set(expiredAt(reporter), node, true, Math.max(0, time - silentNanos), time);
      case NodeRegistered(NodeId node) -> set(expiredAt(reporter), node, false, time, time);
      case StalenessChanged change ->
          staleAt(reporter).set(cluster.indexOf(change.node()), change.stale());
      case NameNodeStarted started -> staleAt(reporter).clear();
      case BecameActive(long term) when term > epoch -> {
        epoch = term;
        staleAtActive = staleAt(reporter);
        declaredDead = expiredAt(reporter);
        for (int node = 0; node < cluster.dataNodes().size(); node++) {
          refresh(node, time, time);
        }
      }
      default -> {}
    }
  }

  private BitSet staleAt(NodeId nameNode) {
    return stale.computeIfAbsent(nameNode, first -> new BitSet());
  }

  private BitSet expiredAt(NodeId nameNode) {
    return expired.computeIfAbsent(nameNode, first -> new BitSet());
  }

  private void set(BitSet nodes, NodeId id, boolean value, long since, long now) {
    int node = cluster.indexOf(id);
    if (node != PlacementPolicy.NONE) {
      nodes.set(node, value);
      refresh(node, since, now);
    }
  }

  private void refresh(int node, long since, long now) {
    if (unavailable.get(node) != (down.get(node) || declaredDead.get(node))) {
      unavailable.flip(node);
      listener.changed(node, since, now);
    }
  }
}
