package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import java.util.List;
import java.util.stream.Stream;

/** Lists the invariants of the sharded store. */
public final class ShardInvariants {
  private ShardInvariants() {}

  /** Creates them for one run. Those about writes and changes are omitted if it has none. */
  public static List<Invariant> of(ShardedClusterSetup cluster) {
    Stream<Invariant> always =
        Stream.of(
            new KeyRangeCoverageInvariant(cluster.partitioner().groups().size()),
            new SingleShardOwnerInvariant(cluster.partitioner()),
            new InvariantWithIdleOverride(new ShardDataIntegrityInvariant(cluster), true),
            new InvariantWithIdleOverride(new AtMostOnceWriteInvariant(), true),
            new InvariantWithIdleOverride(new CommitBeforeAckInvariant(), true),
            new InvariantWithIdleOverride(new DeleteAfterCopyInvariant(), true),
            new InvariantWithIdleOverride(
                new MoveThrottleInvariant(cluster.config().moves()), true),
            new PlacementConvergenceInvariant(cluster).property.invariant(),
            new PerShardRaftSafetyInvariant(
                replicas -> cluster.log(replicas).system().invariants()));
    Stream<Invariant> splits =
        cluster
            .config()
            .splitSize()
            .filter(size -> cluster.config().partitioning().isOrdered())
            .stream()
            .map(size -> new MaxRangeSizeInvariant(cluster, size).property.invariant());
    return Stream.concat(always, splits).toList();
  }
}
