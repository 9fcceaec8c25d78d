package dev.faultline.protocols.sharded.metrics;

import static dev.faultline.protocols.sharded.ShardedDiagnostics.DEAD_SERVER;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.DIRECTORY;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.FAILOVER_TIME;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.HAND_OVER;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.MOVE_COST;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.sharded.ShardAudit.ServerStarted;
import dev.faultline.protocols.sharded.ShardFact.LeadsReplicaSet;
import dev.faultline.protocols.sharded.ShardFact.MoveStarted;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.log.HandOverStarted;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Names the differences from TiKV and CockroachDB that affected a run. It sees only rare facts. */
public final class ShardedDifferenceCollector implements DiagnosticCollector {
  /** CockroachDB's {@code server.time_until_store_dead}. */
  private static final long DEAD_AFTER_NANOS = Duration.ofMinutes(5).toNanos();

  /** CockroachDB's longest default lease, that of versions before 23.1. */
  private static final Duration LEASE = Duration.ofSeconds(9);

  private record Term(List<NodeId> log, long number) {}

  private final ShardedConfig config;
  private final int servers;
  private final long durationNanos;
  private final Set<Diagnostic> found = new LinkedHashSet<>();
  private final SortedMap<NodeId, Long> downSince = new TreeMap<>();

  /** Never iterated. */
  private final Set<Term> termsByTransfer = new HashSet<>();

  private long periodStart;

  public ShardedDifferenceCollector(ShardedConfig config, int servers, long durationNanos) {
    this.config = config;
    this.servers = servers;
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        LeadsReplicaSet.class,
        HandOverStarted.class,
        MoveStarted.class,
        Crashed.class,
        ServerStarted.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    switch (fact) {
      case LeadsReplicaSet leader -> elected(leader);
      case HandOverStarted transfer -> handedOver(transfer);
      case MoveStarted move ->
          found.add(
              MOVE_COST.of(
                  "moves cost only bandwidth and log writes here; those of TiKV and CockroachDB also cost CPU and compactions, but have no cutover"));
      case Crashed crash when ShardedClusterSetup.DIRECTORY.includes(node) ->
          found.add(
              DIRECTORY
                  .of(
                      "requests with a cached route do not need the directory; in TiDB each transaction needs a timestamp from PD's leader")
                  .withSubject("down"));
      case Crashed crash when Tier.SERVERS.includes(node) -> {
        endPeriod(time);
        downSince.putIfAbsent(node, time);
      }
      case ServerStarted start when downSince.containsKey(node) -> {
        endPeriod(time);
        wasDownFor(time - downSince.remove(node));
      }
      default -> {}
    }
  }

  private void elected(LeadsReplicaSet leader) {
    if (leader.term() == 1 || termsByTransfer.remove(new Term(leader.replicas(), leader.term()))) {
      return;
    }
    if (config.electionTimeout().max().compareTo(Duration.ofSeconds(1)) < 0) {
      found.add(
          FAILOVER_TIME
              .of(
                  "shards changed their leader with an electionTimeout of "
                      + config.electionTimeout()
                      + ", whereas TiKV's default is 10s..20s")
              .withRemedy("set your own before you rely on the failover time"));
    } else if (config.electionTimeout().min().compareTo(LEASE) < 0) {
      found.add(
          FAILOVER_TIME.of(
              "shards served again as soon as they had elected a leader; CockroachDB also waits up to 9 s for the old lease to expire, so its outage can be longer"));
    }
  }

  private void handedOver(HandOverStarted transfer) {
    termsByTransfer.add(new Term(transfer.replicas(), transfer.term() + 1));
    if (transfer.drains()) {
      found.add(
          HAND_OVER.of(
              "a stopped server first handed over its shards; TiKV before 8.5.5 has the outage of a kill, unless TiUP or its operator evicts the leaders"));
    }
  }

  /** Judges the servers that were down until now. Those of one fault go down at the same time. */
  private void endPeriod(long time) {
    int up = servers - downSince.size();
    boolean hasLasted = time > periodStart;
    periodStart = time;
    if (hasLasted && 2 * up < servers && 2 * up > config.replicas()) {
      found.add(
          DIRECTORY
              .of(
                  "shards with a quorum can serve while most servers are down; CockroachDB then usually loses its system ranges, and serves nothing")
              .withSubject("system ranges"));
    }
  }

  private void wasDownFor(long nanos) {
    if (nanos > DEAD_AFTER_NANOS) {
      found.add(
          DEAD_SERVER
              .of(
                  "a server was down for more than 5 minutes; CockroachDB then copies its shards elsewhere, which adds load")
              .withRemedy("simulate that with remove or replace"));
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    long until = Math.min(end, durationNanos);
    endPeriod(until);
    downSince.values().forEach(since -> wasDownFor(until - since));
    return List.copyOf(found);
  }
}
