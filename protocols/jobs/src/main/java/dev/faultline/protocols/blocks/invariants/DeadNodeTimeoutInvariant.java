package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.NodeExpired;
import dev.faultline.protocols.blocks.BlockFact.NodeKeptLive;
import dev.faultline.protocols.blocks.BlockFact.NodeRegistered;
import dev.faultline.protocols.blocks.BlockFact.ReplicationScheduled;
import dev.faultline.protocols.blocks.BlockFact.TargetsChosen;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that a data node is dead from the first check after its timeout, and then takes no part in
 * writes or repair.
 */
final class DeadNodeTimeoutInvariant extends NamedInvariant {
  private final long timeoutNanos;

  /** By name node. */
  private final NodeIdMap<Set<NodeId>> deadNodes = new NodeIdMap<>();

  DeadNodeTimeoutInvariant(HdfsConfig hdfs) {
    super(
        BlockFactSummarizer.GROUP,
        "dead-nodes",
        "A node that is declared dead too early has all its blocks copied needlessly. One that is declared late, or is still used, delays writes and repair.",
        List.of(
            NodeExpired.class,
            NodeKeptLive.class,
            NodeRegistered.class,
            TargetsChosen.class,
            ReplicationScheduled.class,
            ExcessChosen.class));
    // Independent of HdfsConfig.deadAfter, which is under test.
    this.timeoutNanos =
        2 * hdfs.recheckInterval().toNanos() + 10 * hdfs.heartbeatInterval().toNanos();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Set<NodeId> dead = deadNodes.computeIfAbsent(node, first -> new HashSet<>());
    switch (fact) {
      case NodeExpired expiry -> {
        dead.add(expiry.node());
        if (expiry.silentNanos() < timeoutNanos) {
          violated(
              verdicts,
              "%s declared %s dead before its heartbeats had timed out",
              node,
              expiry.node());
        }
      }
      case NodeKeptLive kept when kept.silentNanos() > timeoutNanos ->
          violated(
              verdicts,
              "%s did not declare %s dead, although its heartbeats had timed out",
              node,
              kept.node());
      case NodeRegistered registered -> dead.remove(registered.node());
      case TargetsChosen choice -> checkLive(choice.targets(), dead, choice.block(), verdicts);
      case ReplicationScheduled copy ->
          checkLive(List.of(copy.source()), dead, copy.block(), verdicts);
      case ExcessChosen excess -> checkLive(excess.holders(), dead, excess.block(), verdicts);
      default -> {}
    }
  }

  private static void checkLive(List<NodeId> used, Set<NodeId> dead, int block, Verdicts verdicts) {
    for (NodeId node : used) {
      if (dead.contains(node)) {
        violated(
            verdicts,
            "%s relies on %s for block %d, although it has declared that node dead",
            verdicts.sighting().node(),
            node,
            block);
      }
    }
  }
}
