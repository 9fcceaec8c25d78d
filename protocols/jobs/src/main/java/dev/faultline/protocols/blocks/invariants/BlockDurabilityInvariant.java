package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.Block;
import dev.faultline.protocols.blocks.BlockFact.BlockAcknowledged;
import dev.faultline.protocols.blocks.BlockFact.BlockCommitted;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.ReplicaDeleted;
import dev.faultline.protocols.blocks.BlockFact.ReplicaStored;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.history.BlockHistory;
import dev.faultline.protocols.blocks.history.BlockStoreHistory;
import dev.faultline.protocols.blocks.placement.DataNodeSets;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a block is lost only if faults destroy as many replicas as its write had: it is
 * synced on its whole pipeline before the commit, and the system discards only excess replicas.
 */
final class BlockDurabilityInvariant {
  /** The excess replicas of a block that await deletion, and the holders that justified them. */
  private static final class PendingDeletions {
    final Set<NodeId> chosen = new HashSet<>();
    final Set<NodeId> counted = new HashSet<>();
  }

  private final Map<Integer, PendingDeletions> pendingByBlock = new HashMap<>();
  private final CheckedProperty property;
  private final BlockStoreClusterSetup cluster;
  private final BlockStoreHistory history;

  BlockDurabilityInvariant(
      CheckedProperty property, BlockStoreClusterSetup cluster, BlockStoreHistory history) {
    this.property = property;
    this.cluster = cluster;
    this.history = history;
  }

  void check(Fact fact, NodeId node) {
    switch (fact) {
      case BlockCommitted commit -> checkCommit(commit.block(), commit.pipeline());
      case BlockAcknowledged(Block block, List<NodeId> pipeline) ->
          property.require(
              history.block(block.id()).version(block.stamp()).equals(Optional.of(block)),
              () -> node + " acknowledged block " + block.id() + " before it was committed");
      case ExcessChosen excess -> {
        PendingDeletions pending =
            pendingByBlock.computeIfAbsent(excess.block(), first -> new PendingDeletions());
        pending.chosen.add(excess.node());
        pending.counted.addAll(excess.holders());
      }
      case ReplicaDeleted(int block) -> {
        checkDiscard(history.block(block), node);
        PendingDeletions pending = pendingByBlock.get(block);
        if (pending != null && pending.chosen.remove(node) && pending.chosen.isEmpty()) {
          pendingByBlock.remove(block);
        }
      }
      case ReplicaStored(Block written, Optional<Block> prefix) -> {
        BlockHistory block = history.block(written.id());
        if (block.exists()
            && !written.equals(block.current())
            && !prefix.equals(Optional.of(block.current()))) {
          checkDiscard(block, node);
        }
      }
      default -> {}
    }
  }

  private void checkCommit(Block version, List<NodeId> pipeline) {
    BlockHistory block = history.block(version.id());
    int replicas = new HashSet<>(pipeline).size();
    int minimum = cluster.hdfs().minReplication();
    property.evaluated();
    if (replicas < minimum) {
      property.violated(
          ViolationMessage.of(
              "block %d was committed with only %d replicas, but dfs.namenode.replication.min is %d",
              block.id(), replicas, minimum));
    }
    property.require(
        !block.exists() || version.stamp() > block.current().stamp(),
        () -> "block " + block.id() + " was committed again without a newer generation stamp");
    for (NodeId node : pipeline) {
      property.require(
          block.isStoredOrLostToFault(version, cluster.indexOf(node)),
          () ->
              "block "
                  + block.id()
                  + " was committed, but is not on the disk of "
                  + node
                  + " in its pipeline");
    }
  }

  private void checkDiscard(BlockHistory block, NodeId node) {
    int[] holders = block.holders();
    int left = holders.length - 1;
    int replication = cluster.replicas();
    property.evaluated();
    if (DataNodeSets.contains(holders, cluster.indexOf(node))
        && left + countedButDestroyed(block, node) < replication) {
      property.violated(
          ViolationMessage.of(
              "%s discarded a valid replica of block %d, which leaves only %d, but dfs.replication is %d",
              node, block.id(), left, replication));
    }
  }

  /** A name node cannot know that a fault has just destroyed a replica that it counts. */
  private long countedButDestroyed(BlockHistory block, NodeId deleting) {
    PendingDeletions pending = pendingByBlock.get(block.id());
    if (pending == null || !pending.chosen.contains(deleting)) {
      return 0;
    }
    int[] holders = block.holders();
    return pending.counted.stream()
        .mapToInt(cluster::indexOf)
        .filter(node ->
            !DataNodeSets.contains(holders, node)
                && block.isStoredOrLostToFault(block.current(), node))
        .count();
  }
}
