package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.BlockFact.BecameActive;
import dev.faultline.protocols.blocks.BlockFact.ReplicationDeferred;
import dev.faultline.protocols.blocks.BlockFact.ReplicationNeeded;
import dev.faultline.protocols.blocks.BlockFact.ReplicationRound;
import dev.faultline.protocols.blocks.BlockFact.ReplicationScheduled;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a round of re-replication takes as many blocks as it may, those with the fewest
 * replicas first.
 */
final class ReReplicationPriorityInvariant extends NamedInvariant {
  private final StorageConfig config;
  private final int replication;
  private final NodeIdMap<NameNodeQueue> queues = new NodeIdMap<>();

  private final class NameNodeQueue {
    final Map<Integer, Integer> liveReplicas = new HashMap<>();
    final int[] blocksByLive = new int[replication + 1];

    /** Like {@code blocksByLive}, for the blocks that the round has not yet considered. */
    int[] waiting = new int[replication + 1];

    /** How many more blocks the round has to consider. */
    int remaining;
  }

  ReReplicationPriorityInvariant(StorageConfig config) {
    super(
        BlockFactSummarizer.GROUP,
        "repair-order",
        "Blocks with the fewest replicas are closest to being lost, so each round must fill its quota with them first.",
        List.of(
            BecameActive.class,
            ReplicationNeeded.class,
            ReplicationRound.class,
            ReplicationDeferred.class,
            ReplicationScheduled.class));
    this.config = config;
    this.replication = config.hdfs().replication();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    NameNodeQueue queue = queues.computeIfAbsent(node, first -> new NameNodeQueue());
    switch (fact) {
      case ReplicationNeeded change -> update(queue, change);
      case ReplicationRound round -> {
        if (queue.remaining > 0 && config.maxCopies().isEmpty()) {
          violated(
              verdicts,
              ViolationMessage.of(
                  "%s ended its previous re-replication round with %d blocks fewer than its quota",
                  node, queue.remaining));
        }
        queue.waiting = queue.blocksByLive.clone();
        queue.remaining =
            Math.min(queue.liveReplicas.size(), round.liveNodes() * config.hdfs().workMultiplier());
      }
      case ReplicationDeferred deferred ->
          consider(
              queue,
              queue.liveReplicas.getOrDefault(deferred.block(), 0),
              deferred.block(),
              verdicts);
      case ReplicationScheduled copy ->
          consider(queue, Math.min(replication, copy.live()), copy.block(), verdicts);
      default -> queues.remove(node);
    }
  }

  private void update(NameNodeQueue queue, ReplicationNeeded change) {
    Integer previous = queue.liveReplicas.remove(change.block());
    if (previous != null) {
      queue.blocksByLive[previous]--;
    }
    if (change.needed()) {
      int live = Math.min(replication, change.live());
      queue.liveReplicas.put(change.block(), live);
      queue.blocksByLive[live]++;
    }
  }

  private static void consider(NameNodeQueue queue, int live, int block, Verdicts verdicts) {
    queue.waiting[live]--;
    if (--queue.remaining < 0) {
      violated(
          verdicts,
          ViolationMessage.of(
              "block %d was considered for re-replication after the quota of blocks for that round was used up",
              block));
    }
    for (int fewer = 0; fewer < live; fewer++) {
      if (queue.waiting[fewer] > 0) {
        violated(
            verdicts,
            ViolationMessage.of(
                "block %d with %d live replicas was considered for re-replication before a block with only %d",
                block, live, fewer));
      }
    }
  }
}
