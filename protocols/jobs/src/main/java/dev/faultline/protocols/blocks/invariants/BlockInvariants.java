package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import java.util.List;

/** Lists the invariants of blocks and their replicas. */
public final class BlockInvariants {
  private BlockInvariants() {}

  /**
   * Creates them for one run. Those of mechanisms that it does not use are omitted from its
   * results.
   */
  public static List<Invariant> all(BlockStoreClusterSetup cluster) {
    ReplicaChecker checker = new ReplicaChecker(cluster);
    return List.of(
        checker.durability.invariant(),
        new NoStaleReplicaInvariant(),
        checker.noCorruptReplica.invariant(),
        checker.replicationConverges.invariant(),
        new PlacementPolicyInvariant(cluster),
        new ReReplicationPriorityInvariant(cluster.config()),
        new ReReplicationLimitsInvariant(cluster.config()),
        new DeadNodeTimeoutInvariant(cluster.hdfs()),
        new SafeModeInvariant(cluster.hdfs()),
        new BlockScannerInvariant());
  }
}
