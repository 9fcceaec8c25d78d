package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.blocks.BlockCluster;
import java.util.List;

/** Lists the invariants of blocks and their replicas. */
public final class BlockInvariants {
  private BlockInvariants() {}

  /**
   * Creates them for one run. Those of mechanisms that it does not use are omitted from its
   * results.
   */
  public static List<Invariant> all(BlockCluster cluster) {
    ReplicaChecker checker = new ReplicaChecker(cluster);
    return List.of(
        checker.durability.invariant(),
        new NoStaleReplica(),
        checker.noCorruptReplica.invariant(),
        checker.replicationConverges.invariant(),
        new PlacementFollowsPolicy(cluster),
        new RepairOrder(cluster.config()),
        new RepairLimits(cluster.config()),
        new DeadNodeTimeout(cluster.hdfs()),
        new SafeModeHolds(cluster.hdfs()),
        new ScanFindsCorruption());
  }
}
