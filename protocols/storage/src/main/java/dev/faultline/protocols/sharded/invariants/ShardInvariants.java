package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.SameRule;
import dev.faultline.protocols.sharded.ShardedCluster;
import java.util.List;
import java.util.stream.Stream;

/** Lists the invariants of the sharded store. */
public final class ShardInvariants {
  private ShardInvariants() {}

  /** Creates them for one run. Those about writes and changes are omitted if it has none. */
  public static List<Invariant> of(ShardedCluster cluster) {
    Stream<Invariant> always =
        Stream.of(
            new RangesCoverKeys(cluster.partitioner().groups().size()),
            new SingleOwner(cluster.partitioner()),
            new SameRule(new DataIntact(cluster), true),
            new SameRule(new AppliedOnce(), true),
            new SameRule(new CommitBeforeAck(), true),
            new SameRule(new DeleteLast(), true),
            new SameRule(new ThrottleHolds(cluster.config().moves()), true),
            new PlacementConverges(cluster).property.invariant(),
            new ReplicaLogsAreSafe(replicas -> cluster.log(replicas).system().invariants()));
    Stream<Invariant> splits =
        cluster
            .config()
            .splitSize()
            .filter(size -> cluster.config().partitioning().isOrdered())
            .stream()
            .map(size -> new LargeRangesSplit(cluster, size).property.invariant());
    return Stream.concat(always, splits).toList();
  }
}
