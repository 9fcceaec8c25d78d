package dev.faultline.protocols.leaderless.metrics;

import static dev.faultline.figures.ProblemThresholds.isNotableShare;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.DRIVER_ERROR;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.OVERLOAD;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.WIPED_SERVER;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.leaderless.AuditFact.DiskLost;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.AuditFact.RequestDropped;
import dev.faultline.protocols.leaderless.AuditFact.RequestFailed;
import dev.faultline.protocols.leaderless.DriverError;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.QuorumFact.Unavailable;
import dev.faultline.protocols.leaderless.config.DriverSettings;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Counts the failed requests of a run by their causes, and explains the notable ones. */
final class QuorumFailureExplainer {
  private final QuorumConfig config;
  private final Map<DriverError, Long> errors = new EnumMap<>(DriverError.class);
  private final Set<NodeId> blank = new TreeSet<>();
  private Optional<DriverSettings> driver = Optional.empty();
  private Optional<RingState> ring = Optional.empty();
  private long failures;
  private long refusals;
  private long droppedReads;
  private long droppedWrites;

  QuorumFailureExplainer(QuorumConfig config) {
    this.config = config;
  }

  boolean usesJavaDriver() {
    return driver.isPresent();
  }

  void on(Fact fact, NodeId node) {
    switch (fact) {
      case Recovered start -> {
        driver = config.activeDriver();
        blank.remove(node);
      }
      case RingChanged(RingState changed)
          when ring.map(RingState::epoch).orElse(0L) < changed.epoch() ->
          ring = Optional.of(changed);
      case RequestFailed failure -> errors.merge(failure.error(), 1L, Long::sum);
      case RequestDropped(boolean isWrite) when isWrite -> droppedWrites++;
      case RequestDropped read -> droppedReads++;
      case DiskLost lost -> blank.add(node);
      case Unavailable refused -> refusals++;
      default -> {}
    }
  }

  void onFailure() {
    failures++;
  }

  /** Returns whether so many requests are a notable share of those that failed. */
  boolean isNotable(long requests) {
    return isNotableShare(requests, failures);
  }

  long count(DriverError error) {
    return errors.getOrDefault(error, 0L);
  }

  /** Returns how many requests failed at once because too few servers were up. */
  long refused() {
    return driver.isEmpty()
        ? refusals
        : count(DriverError.UNAVAILABLE) + count(DriverError.NO_NODE_AVAILABLE);
  }

  List<Diagnostic> diagnose() {
    List<Diagnostic> found = new ArrayList<>();
    driver.ifPresent(settings -> explainDriverErrors(settings, found));
    if (isNotable(droppedReads + droppedWrites)) {
      found.add(
          OVERLOAD.of(
              "overloaded replicas dropped "
                  + NumberFormats.count(droppedWrites, "write")
                  + " and "
                  + NumberFormats.count(droppedReads, "read")
                  + " that had queued for their whole timeout"));
    }
    for (NodeId node : blank.stream().filter(this::isMember).toList()) {
      found.add(
          WIPED_SERVER
              .of(
                  node
                      + " lost its disk and stays out, so requests to it time out"
                      + (config.isDynamo() ? "" : ", whereas Cassandra would exit"))
              .withSubject(node.name())
              .withRemedy("name it in a replace command"));
    }
    return found;
  }

  private boolean isMember(NodeId server) {
    return ring.map(latest -> latest.nodes().contains(server)).orElse(true);
  }

  private void explainDriverErrors(DriverSettings settings, List<Diagnostic> found) {
    if (isNotable(count(DriverError.DRIVER_TIMEOUT))) {
      found.add(
          DRIVER_ERROR
              .of(
                  "the driver does not retry after workload.timeout, and keeps its connection to a silent server for up to "
                      + Durations.format(settings.silenceLimit()))
              .withSubject(DriverError.DRIVER_TIMEOUT.exception()));
    }
    if (!settings.idempotent()
        && isNotable(count(DriverError.CLOSED_CONNECTION) + count(DriverError.HEARTBEAT))) {
      found.add(
          DRIVER_ERROR
              .of("requests in flight failed when their connection closed")
              .withSubject(DriverError.CLOSED_CONNECTION.exception())
              .withRemedy("driver." + DriverSettings.IDEMPOTENCE + ": true would resend them"));
    }
    if (isNotable(count(DriverError.NO_NODE_AVAILABLE))) {
      found.add(
          DRIVER_ERROR
              .of(
                  "NoNodeAvailable: a client had no connection to a server of its region, and reconnects after "
                      + Durations.format(settings.baseDelay())
                      + " to "
                      + Durations.format(settings.maxDelay()))
              .withSubject(DriverError.NO_NODE_AVAILABLE.exception()));
    }
    if (isNotable(count(DriverError.NODE_UNAVAILABLE))) {
      found.add(
          DRIVER_ERROR
              .of(
                  "NodeUnavailable: each open connection of a client had its limit of "
                      + settings.maxRequests()
                      + " requests in flight")
              .withSubject(DriverError.NODE_UNAVAILABLE.exception()));
    }
  }
}
