package dev.faultline.protocols.sharded.system;

import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Recovery;
import java.time.Duration;

/**
 * The time limits of the recovery phase. A run ends as soon as the store is at rest, so the limit
 * for that can assume the worst: each shard moves several times, alone and to new nodes only.
 */
final class ShardedRecoveryTimeBounds {
  /** A fenced shard needs leaders at its source, the directory and its destination, in turn. */
  private static final int ELECTIONS = 3;

  /** Allows for catch-up passes, repeated plans, and moves before merges. */
  private static final int COPIES = 16;

  /** The slowest commit of the recovery phase: two disk syncs and two round trips. */
  private static final Duration COMMIT = Duration.ofMillis(25);

  /** A client's retry timeout grows to this multiple. */
  private static final int BACKOFF = 8;

  private ShardedRecoveryTimeBounds() {}

  static Recovery of(ShardedClusterSetup cluster) {
    ShardedConfig config = cluster.config();
    Recovery log =
        cluster
            .log(cluster.directory())
            .system()
            .recovery()
            .orLater(
                cluster.log(cluster.servers().subList(0, config.replicas())).system().recovery());
    long cells = (long) config.table().rows() * config.table().columns().size();
    Duration routing =
        config
            .clientRetry()
            .multipliedBy(BACKOFF * (2L * config.replicas() + cluster.directory().size()));
    Duration bound =
        log.bound().multipliedBy(ELECTIONS).plus(routing).plus(log.catchUp().multipliedBy(cells));
    Duration perCell =
        Duration.ofNanos(config.moves().throttle().nanos(cluster.valueBytes() * config.replicas()))
            .multipliedBy(COPIES)
            .plus(COMMIT);
    long shards =
        (long) config.groups().size() * Math.max(config.shards(), config.ranges().size())
            + config.schedule().size();
    Duration perShard = cluster.retryInterval().plus(COMMIT).multipliedBy(COPIES);
    if (config.splitSize().isPresent()) {
      perCell =
          perCell.plus(
              perShard.dividedBy(
                  Math.max(1, config.splitSize().get().bytes() / cluster.valueBytes())));
    }
    int core = cluster.servers().size() + cluster.directory().size() - cluster.toleratedFailures();
    return new Recovery(log.latency(), log.sync(), bound, perCell, core)
        .withTurn(config.work().map(Distribution::longest).orElse(Duration.ZERO))
        .restingWithin(bound.plus(perShard.multipliedBy(shards)).plus(perCell.multipliedBy(cells)));
  }
}
