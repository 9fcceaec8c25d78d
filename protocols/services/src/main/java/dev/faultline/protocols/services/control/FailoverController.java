package dev.faultline.protocols.services.control;

import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.ServicesMessage.Ping;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps one pod of a database the primary, as an operator or a managed service does. It promotes a
 * standby when the primary has been silent or unready for the failover time, and at once when the
 * primary is being deleted.
 */
final class FailoverController {

  private static final Duration PING_INTERVAL = Duration.ofSeconds(1);

  private final ControllerContext shared;
  private final ResolvedService service;
  private final long failoverNanos;

  /** When each pod last responded; never iterated. */
  private final Map<NodeId, Long> responses = new HashMap<>();

  private Optional<NodeId> knownPrimary = Optional.empty();

  /** When the primary last responded while it was ready, or else was first seen as the primary. */
  private long servedNanos;

  FailoverController(ControllerContext shared, ResolvedService service) {
    this.shared = shared;
    this.service = service;
    this.failoverNanos = service.spec().database().orElseThrow().failover().toNanos();
  }

  void start() {
    PeriodicTimer.start(shared.context(), "database monitor", PING_INTERVAL, this::monitor);
  }

  void responded(NodeId name) {
    shared
        .state()
        .pod(service.index(), name)
        .ifPresent(pod -> {
          responses.put(name, shared.context().nanoTime());
          if (pod.routing() == Routing.READY) {
            servedNanos = shared.context().nanoTime();
          }
        });
  }

  private void monitor() {
    long now = shared.context().nanoTime();
    Collection<Pod> pods = shared.state().pods(service.index());
    Optional<Pod> primary = pods.stream().filter(pod -> !pod.isStandby()).findFirst();
    if (!primary.map(Pod::name).equals(knownPrimary)) {
      knownPrimary = primary.map(Pod::name);
      servedNanos = now;
    }
    if (primary.filter(Pod::isActive).isEmpty() || now - servedNanos >= failoverNanos) {
      pods.stream()
          .filter(pod -> pod.isStandby() && pod.isHealthy() && isResponding(pod))
          .findFirst()
          .ifPresent(standby -> promote(standby, primary));
    }
    pods.stream()
        .filter(pod -> pod.status().isRunning())
        .forEach(pod -> shared.context().send(pod.name(), new Ping()));
  }

  private void promote(Pod standby, Optional<Pod> primary) {
    List<Pod> changes = new ArrayList<>(List.of(standby.asStandby(false)));
    primary.ifPresent(old -> changes.add(old.asStandby(true)));
    shared.watch().write(changes);
  }

  private boolean isResponding(Pod pod) {
    Long responded = responses.get(pod.name());
    return responded != null
        && shared.context().nanoTime() - responded < 2 * PING_INTERVAL.toNanos();
  }
}
