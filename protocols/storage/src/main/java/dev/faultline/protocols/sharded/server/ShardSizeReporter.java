package dev.faultline.protocols.sharded.server;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.sharded.ShardMessage.SizeReport;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.values.DataSize;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Tells the directory about a leader's shards that may have to split or merge. */
final class ShardSizeReporter {
  private final ShardedClusterSetup cluster;
  private final Function<Shard, Optional<ShardReplica>> replicas;
  private final Consumer<SizeReport> directory;
  private final Timer timer;
  private final long splitBytes;
  private final long mergeBytes;
  private final Set<Shard> changed = new LinkedHashSet<>();

  /** The last report of each shard that the directory has confirmed. */
  private final Map<Shard, SizeReport> recorded = new HashMap<>();

  ShardSizeReporter(
      Context<?> context,
      ShardedClusterSetup cluster,
      Function<Shard, Optional<ShardReplica>> replicas,
      Consumer<SizeReport> directory) {
    this.cluster = cluster;
    this.replicas = replicas;
    this.directory = directory;
    this.timer = context.timer("report sizes", this::report);
    this.splitBytes = cluster.config().splitSize().map(DataSize::bytes).orElse(Long.MAX_VALUE);
    this.mergeBytes = cluster.config().mergeSize().map(DataSize::bytes).orElse(0L);
  }

  void watch(Shard shard) {
    if (cluster.config().partitioning().isOrdered()
        && (splitBytes < Long.MAX_VALUE || mergeBytes > 0)) {
      changed.add(shard);
      if (!timer.isRunning()) {
        timer.restart(cluster.retryInterval());
      }
    }
  }

  void recorded(SizeReport report) {
    recorded.merge(report.shard(), report, (old, next) -> next.stamp() > old.stamp() ? next : old);
  }

  void stop() {
    timer.cancel();
    changed.clear();
    recorded.clear();
  }

  private void report() {
    List<ShardReplica> due =
        changed.stream()
            .flatMap(shard -> replicas.apply(shard).stream())
            .filter(this::needsReport)
            .toList();
    changed.clear();
    for (ShardReplica replica : due) {

      directory.accept(
          new SizeReport(replica.shard(), replica.stamp(), replica.bytes(), splitPoint(replica)));
      watch(replica.shard());
    }
  }

  private Optional<Position> splitPoint(ShardReplica replica) {
    return replica.bytes() > splitBytes ? replica.cells().middle() : Optional.empty();
  }

  private boolean needsReport(ShardReplica replica) {
    if (splitPoint(replica).isPresent()) {
      return true;
    }
    SizeReport last = recorded.get(replica.shard());
    long bytes = replica.bytes();
    return last == null
        ? isOutOfBounds(bytes)
        : last.bytes() != bytes && (isOutOfBounds(bytes) || isOutOfBounds(last.bytes()));
  }

  private boolean isOutOfBounds(long bytes) {
    return bytes > splitBytes || bytes < mergeBytes;
  }
}
