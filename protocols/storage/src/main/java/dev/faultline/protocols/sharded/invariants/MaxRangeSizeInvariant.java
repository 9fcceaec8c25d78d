package dev.faultline.protocols.sharded.invariants;

import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.sharded.ShardAudit.ServerStarted;
import dev.faultline.protocols.sharded.ShardAudit.ShardContents;
import dev.faultline.protocols.sharded.ShardAudit.WriteApplied;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.invariants.ReferenceTable.Address;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.protocols.sharded.placement.ShardMap;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that at rest no range of several rows exceeds the split size. After a replica's crash a
 * range is exempt until its next write, since its log may have no leader until then.
 */
final class MaxRangeSizeInvariant extends PropertyChecker {
  final CheckedProperty property =
      property(
              "sharded-store/large-ranges-split",
              "A range that never splits takes ever longer to move, and its load cannot be spread.")
          .checkedAtRest();

  private final DataSize limit;
  private final long valueBytes;
  private final ReferenceTable reference;
  private final Map<ShardVersion, Integer> writes = new HashMap<>();

  /** The current ranges that may be too large. */
  private final ShardMap candidates = new ShardMap(List.of());

  MaxRangeSizeInvariant(ShardedClusterSetup cluster, DataSize limit) {
    super(List.of(ServerStarted.class, ShardContents.class, WriteApplied.class, Crashed.class));
    this.limit = limit;
    this.valueBytes = cluster.valueBytes();
    this.reference = new ReferenceTable(cluster);
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    property.evaluated();
    switch (fact) {
      case ServerStarted started when writes.isEmpty() -> started.shards().forEach(this::begin);
      case ShardContents contents -> begin(contents.shard());
      case WriteApplied write
          when write.count() > writes.getOrDefault(new ShardVersion(write.shard()), 0) -> {
        writes.put(new ShardVersion(write.shard()), write.count());
        reference.apply(write);
        candidates.putIfNewer(write.shard());
      }
      case Crashed crashed ->
          candidates.shards().stream()
              .filter(shard -> shard.replicas().contains(node))
              .forEach(candidates::remove);
      default -> {}
    }
  }

  private void begin(Shard shard) {
    if (writes.putIfAbsent(new ShardVersion(shard), 0) == null) {
      candidates.put(shard);
    }
  }

  @Override
  protected void checkAtRest() {
    for (Shard shard : candidates.shards()) {
      if (mustSplit(shard)) {
        property.violated(shard + " is larger than " + limit + " and has not split");
        return;
      }
      candidates.remove(shard);
    }
  }

  private boolean mustSplit(Shard shard) {
    Set<Address> cells = reference.values(shard, reference.time()).keySet();
    return cells.size() * valueBytes > limit.bytes()
        && cells.stream().map(Address::key).distinct().count() > 1;
  }
}
