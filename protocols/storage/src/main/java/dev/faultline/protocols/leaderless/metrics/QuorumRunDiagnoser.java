package dev.faultline.protocols.leaderless.metrics;

import static dev.faultline.protocols.leaderless.QuorumDiagnostics.COORDINATOR_THREADS;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.DRIVER_ERROR;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.DYNAMIC_SNITCH;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.HINT_DELIVERY;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.OVERLOAD;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.PEERS_AFTER_RESTART;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.REPAIR;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.RESTART_TIME;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.SIMPLE_CLIENT;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.STREAMING;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.WIPED_SERVER;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.protocols.leaderless.AuditFact.CoordinatorSaturated;
import dev.faultline.protocols.leaderless.AuditFact.DiskLost;
import dev.faultline.protocols.leaderless.AuditFact.ReadStarted;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.AuditFact.RequestDropped;
import dev.faultline.protocols.leaderless.AuditFact.RequestFailed;
import dev.faultline.protocols.leaderless.DriverError;
import dev.faultline.protocols.leaderless.QuorumFact.ChunkSent;
import dev.faultline.protocols.leaderless.QuorumFact.FailedOver;
import dev.faultline.protocols.leaderless.QuorumFact.MarkedDown;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.QuorumFact.TimedOut;
import dev.faultline.protocols.leaderless.QuorumFact.Unavailable;
import dev.faultline.protocols.leaderless.RowOrigin;
import dev.faultline.protocols.leaderless.config.DriverSettings;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.config.SpeculativeRetry;
import dev.faultline.protocols.leaderless.invariants.ConfiguredQuorumGuarantees;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.simulation.Tier;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Explains the failed requests of a run, and names the differences from Cassandra that affected it.
 */
final class QuorumRunDiagnoser {
  /** A coordinator that times out so soon after its start has hardly heard from its peers. */
  private static final long JUST_STARTED_NANOS = 10_000_000_000L;

  /** By then a server has marked down the peers that it has not heard from since its start. */
  private static final long FIRST_CONVICTION_NANOS = 60_000_000_000L;

  private final QuorumConfig config;
  private final long durationNanos;
  private final Map<DriverError, Long> errors = new EnumMap<>(DriverError.class);
  private final Set<NodeId> blank = new TreeSet<>();
  private final Set<NodeId> down = new TreeSet<>();
  private final Map<NodeId, Long> restartedAt = new HashMap<>();
  private final Map<NodeId, Long> crashedAt = new HashMap<>();
  private final Map<NodeId, Long> timeoutsAfterRestart = new HashMap<>();
  private Optional<DriverSettings> driver = Optional.empty();
  private boolean failedOver;
  private boolean movedRanges;
  private boolean repaired;
  private boolean replayedHints;
  private boolean readsTakeWork;
  private boolean saturatedCoordinator;
  private boolean repairedWithoutServer;
  private long failures;
  private long timeoutsForAssumedPeers;
  private long refusals;
  private long droppedReads;
  private long droppedWrites;
  private long hints;
  private long mergedHints;

  QuorumRunDiagnoser(QuorumConfig config, long durationNanos) {
    this.config = config;
    this.durationNanos = durationNanos;
  }

  boolean usesJavaDriver() {
    return driver.isPresent();
  }

  void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    if (fact instanceof Recovered start) {
      driver = config.driver(start.semantics());
      if (start.generation() > 1) {
        restartedAt.put(node, time);
      }
      blank.remove(node);
      down.remove(node);
    } else if (fact instanceof Crashed) {
      down.addAll(Tier.SERVERS.among(List.of(node)));
      crashedAt.put(node, time);
      timeoutsAfterRestart.remove(node);
    } else if (fact instanceof RequestFailed failure) {
      errors.merge(failure.error(), 1L, Long::sum);
    } else if (fact instanceof RingChanged(RingState ring)) {
      movedRanges = true;
      down.retainAll(ring.nodes());
    } else if (fact instanceof ChunkSent chunk) {
      repaired |= chunk.source() == RowOrigin.ANTI_ENTROPY;
      repairedWithoutServer |= chunk.source() == RowOrigin.ANTI_ENTROPY && !down.isEmpty();
      replayedHints |= chunk.source() == RowOrigin.HINT;
    } else if (fact instanceof ReadStarted read) {
      readsTakeWork |= read.query().workNanos() > 0;
    } else if (fact instanceof FailedOver) {
      failedOver = true;

    } else if (fact instanceof RequestDropped(boolean isWrite)) {
      droppedReads += isWrite ? 0 : 1;
      droppedWrites += isWrite ? 1 : 0;
    } else if (fact instanceof CoordinatorSaturated) {
      saturatedCoordinator = true;
    } else if (fact instanceof DiskLost) {
      blank.add(node);
    } else if (fact instanceof Unavailable) {
      refusals++;
    } else if (fact instanceof TimedOut && restartedWithin(JUST_STARTED_NANOS, node, time)) {
      timeoutsAfterRestart.merge(node, 1L, Long::sum);
    } else if (fact instanceof MarkedDown(NodeId peer)
        && timeoutsAfterRestart.containsKey(node)
        && restartedWithin(FIRST_CONVICTION_NANOS, node, time)
        && crashedAt.getOrDefault(peer, 0L) <= restartedAt.getOrDefault(node, 0L)) {
      timeoutsForAssumedPeers += timeoutsAfterRestart.remove(node);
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

  void onFailure() {
    failures++;
  }

  static boolean isNotableShare(long part, long whole) {
    return whole > 0 && (double) part >= ProblemThresholds.NOTABLE_SHARE * (double) whole;
  }

  private long count(DriverError error) {
    return errors.getOrDefault(error, 0L);
  }

  List<Diagnostic> diagnose() {
    List<Diagnostic> found = new ArrayList<>();
    driver.ifPresent(settings -> explainDriverErrors(settings, found));
    if (isNotableShare(droppedReads + droppedWrites, failures)) {
      found.add(
          OVERLOAD.of(
              "overloaded replicas dropped "
                  + NumberFormats.count(droppedWrites, "write")
                  + " and "
                  + NumberFormats.count(droppedReads, "read")
                  + " that had queued for their whole timeout"));
    }
    for (NodeId node : blank) {
      found.add(
          WIPED_SERVER
              .of(
                  node
                      + " lost its disk and stays out, so requests to it time out"
                      + (config.isDynamo() ? "" : ", whereas Cassandra would exit"))
              .withSubject(node.name())
              .withRemedy("name it in a replace command"));
    }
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

  private void explainDriverErrors(DriverSettings settings, List<Diagnostic> found) {
    if (isNotableShare(count(DriverError.DRIVER_TIMEOUT), failures)) {
      found.add(
          DRIVER_ERROR
              .of(
                  "the driver does not retry after workload.timeout, and keeps its connection to a silent server for up to "
                      + Durations.format(settings.silenceLimit()))
              .withSubject(DriverError.DRIVER_TIMEOUT.exception()));
    }
    if (!settings.idempotent()
        && isNotableShare(
            count(DriverError.CLOSED_CONNECTION) + count(DriverError.HEARTBEAT), failures)) {
      found.add(
          DRIVER_ERROR
              .of("requests in flight failed when their connection closed")
              .withSubject(DriverError.CLOSED_CONNECTION.exception())
              .withRemedy("driver." + DriverSettings.IDEMPOTENCE + ": true would resend them"));
    }
    if (isNotableShare(count(DriverError.NO_NODE_AVAILABLE), failures)) {
      found.add(
          DRIVER_ERROR
              .of(
                  "NoNodeAvailable: a client had no connection to a server of its region, and reconnects after "
                      + Durations.format(settings.baseDelay())
                      + " to "
                      + Durations.format(settings.maxDelay()))
              .withSubject(DriverError.NO_NODE_AVAILABLE.exception()));
    }
    if (isNotableShare(count(DriverError.NODE_UNAVAILABLE), failures)) {
      found.add(
          DRIVER_ERROR
              .of(
                  "NodeUnavailable: each open connection of a client had its limit of "
                      + settings.maxRequests()
                      + " requests in flight")
              .withSubject(DriverError.NODE_UNAVAILABLE.exception()));
    }
  }

  private void findDifferencesInRequests(List<Diagnostic> found) {
    if (failedOver && driver.isEmpty()) {
      found.add(
          SIMPLE_CLIENT.of(
              "clients failed over from a silent coordinator; Cassandra's Java driver would wait 35 s and resend nothing, so it can lose more requests"));
    }
    if (errors.containsKey(DriverError.READ_TIMEOUT)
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
    long refused =
        driver.isEmpty()
            ? refusals
            : count(DriverError.UNAVAILABLE) + count(DriverError.NO_NODE_AVAILABLE);
    if (!restartedAt.isEmpty() && isNotableShare(refused, failures)) {
      found.add(
          RESTART_TIME
              .of(
                  "a restarted server serves at once; Cassandra first replays its commit log and waits for gossip, so its outage is longer")
              .withRemedy("include that in the downtime"));
    }
    if (isNotableShare(timeoutsForAssumedPeers, failures)) {
      found.add(
          PEERS_AFTER_RESTART.of(
              "a restarted server assumed that unreachable peers were up, so its requests timed out; Cassandra answers Unavailable at once"));
    }
  }

  private void findDifferencesInRepairs(List<Diagnostic> found) {
    if (replayedHints && readsTakeWork) {
      found.add(
          HINT_DELIVERY
              .of(
                  "hints take no worker here; in Cassandra they compete with requests, so a server that returns is slower")
              .withSubject("workers"));
    }
    if (replayedHints && isNotableShare(mergedHints, hints)) {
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
