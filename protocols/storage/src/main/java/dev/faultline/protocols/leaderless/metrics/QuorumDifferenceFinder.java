package dev.faultline.protocols.leaderless.metrics;

import static dev.faultline.figures.ProblemThresholds.isNotableShare;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.COORDINATOR_THREADS;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.DYNAMIC_SNITCH;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.HINT_DELIVERY;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.PEERS_AFTER_RESTART;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.REPAIR;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.RESTART_TIME;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.SIMPLE_CLIENT;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.STREAMING;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.leaderless.AuditFact.CoordinatorSaturated;
import dev.faultline.protocols.leaderless.AuditFact.ReadStarted;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.DriverError;
import dev.faultline.protocols.leaderless.QuorumFact.ChunkSent;
import dev.faultline.protocols.leaderless.QuorumFact.FailedOver;
import dev.faultline.protocols.leaderless.QuorumFact.MarkedDown;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.QuorumFact.TimedOut;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.config.SpeculativeRetry;
import dev.faultline.protocols.leaderless.invariants.ConfiguredQuorumGuarantees;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the differences from the real system that affected a run. */
final class QuorumDifferenceFinder {
  /** A coordinator that times out so soon after its start has hardly heard from its peers. */
  private static final long JUST_STARTED_NANOS = 10_000_000_000L;

  /** By then a server has marked down the peers that it has not heard from since its start. */
  private static final long FIRST_CONVICTION_NANOS = 60_000_000_000L;

  private final QuorumConfig config;
  private final QuorumFailureExplainer failures;
  private final Set<NodeId> down = new TreeSet<>();
  private final Map<NodeId, Long> restartedAt = new HashMap<>();
  private final Map<NodeId, Long> crashedAt = new HashMap<>();
  private final Map<NodeId, Long> timeoutsAfterRestart = new HashMap<>();
  private boolean failedOver;
  private boolean movedRanges;
  private boolean repaired;
  private boolean replayedHints;
  private boolean readsTakeWork;
  private boolean saturatedCoordinator;
  private boolean repairedWithoutServer;
  private long timeoutsForAssumedPeers;
  private long hints;
  private long mergedHints;

  QuorumDifferenceFinder(QuorumConfig config, QuorumFailureExplainer failures) {
    this.config = config;
    this.failures = failures;
  }

  void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case Recovered start -> {
        if (start.generation() > 1) {
          restartedAt.put(node, time);
        }
        down.remove(node);
      }
      case Crashed crash -> {
        if (Tier.SERVERS.includes(node)) {
          down.add(node);
        }
        crashedAt.put(node, time);
        timeoutsAfterRestart.remove(node);
      }
      case RingChanged(RingState ring) -> {
        movedRanges = true;
        down.retainAll(ring.nodes());
      }
      case ChunkSent chunk -> {
        repaired |= chunk.source() == RowOrigin.ANTI_ENTROPY;
        repairedWithoutServer |= chunk.source() == RowOrigin.ANTI_ENTROPY && !down.isEmpty();
        replayedHints |= chunk.source() == RowOrigin.HINT;
      }
      case ReadStarted read -> readsTakeWork |= read.query().workNanos() > 0;
      case FailedOver failover -> failedOver = true;
      case CoordinatorSaturated saturated -> saturatedCoordinator = true;
      case TimedOut timeout when restartedWithin(JUST_STARTED_NANOS, node, time) ->
          timeoutsAfterRestart.merge(node, 1L, Long::sum);
      case MarkedDown(NodeId peer)
          when timeoutsAfterRestart.containsKey(node)
              && restartedWithin(FIRST_CONVICTION_NANOS, node, time)
              && crashedAt.getOrDefault(peer, 0L) <= restartedAt.getOrDefault(node, 0L) ->
          timeoutsForAssumedPeers += timeoutsAfterRestart.remove(node);
      default -> {}
    }
  }

  private boolean restartedWithin(long nanos, NodeId server, long time) {
    Long restart = restartedAt.get(server);
    return restart != null && time - restart <= nanos;
  }

  void onHint(boolean wasMerged) {
    hints++;
    mergedHints += wasMerged ? 1 : 0;
  }

  List<Diagnostic> diagnose() {
    List<Diagnostic> found = new ArrayList<>();
    if (movedRanges) {
      found.add(
          STREAMING.of(
              "only the rows that this run wrote were streamed; a real server streams all its data, which can take hours"));
    }
    if (!config.isDynamo()) {
      findDifferencesInRequests(found);
      findDifferencesInRepairs(found);
    }
    return found;
  }

  private void findDifferencesInRequests(List<Diagnostic> found) {
    if (failedOver && !failures.usesJavaDriver()) {
      found.add(
          SIMPLE_CLIENT.of(
              "clients failed over from a silent coordinator; Cassandra's Java driver would wait 35 s and resend nothing, so it can lose more requests"));
    }
    if (failures.count(DriverError.READ_TIMEOUT) > 0
        && config.cassandra().speculativeRetry().kind() == SpeculativeRetry.Kind.NONE
        && new ConfiguredQuorumGuarantees(config).readResponses() < config.replicas()) {
      found.add(
          DYNAMIC_SNITCH
              .of(
                  "a coordinator avoids a replica after one read timeout; Cassandra may keep asking it until gossip marks it down, so its reads can stall for longer")
              .withSubject("silent replica"));
    }
    if (saturatedCoordinator) {
      found.add(
          COORDINATOR_THREADS.of(
              "a coordinator had over 128 open requests; Cassandra queues those beyond native_transport_max_threads, so its other requests would wait too"));
    }
    if (!restartedAt.isEmpty() && failures.isNotable(failures.refused())) {
      found.add(
          RESTART_TIME
              .of(
                  "a restarted server serves at once; Cassandra first replays its commit log and waits for gossip, so its outage is longer")
              .withRemedy("include that in the downtime"));
    }
    if (failures.isNotable(timeoutsForAssumedPeers)) {
      found.add(
          PEERS_AFTER_RESTART.of(
              "a restarted server assumed that unreachable peers were up, so its requests timed out; Cassandra answers Unavailable at once"));
    }
  }

  private boolean readsCanMissWrites() {
    ConfiguredQuorumGuarantees quorums = new ConfiguredQuorumGuarantees(config);
    return quorums.readResponses() + quorums.writeResponses() <= config.replicas();
  }

  private void findDifferencesInRepairs(List<Diagnostic> found) {
    if (replayedHints && readsTakeWork) {
      found.add(
          HINT_DELIVERY
              .of(
                  "hints take no worker here; in Cassandra they compete with requests, so a server that returns is slower")
              .withSubject("workers"));
    }
    if (replayedHints && isNotableShare(mergedHints, hints) && readsCanMissWrites()) {
      found.add(
          HINT_DELIVERY
              .of(
                  NumberFormats.count(mergedHints, "hint")
                      + " merged with an earlier one for the same key; Cassandra delivers every hint, so its replicas catch up more slowly")
              .withSubject("merging"));
    }
    if (repairedWithoutServer) {
      found.add(
          REPAIR
              .of(
                  "a repair ran while a server was down; Cassandra's fails for that server's ranges unless it is forced, so replicas stay stale for longer")
              .withSubject("server down"));
    } else if (repaired && readsTakeWork) {
      found.add(
          REPAIR
              .of(
                  "repairs cost only bandwidth here; Cassandra's also read all data of their ranges, which slows requests")
              .withSubject("workers"));
    }
  }
}
