package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.HostState;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.PodStatus;
import dev.faultline.protocols.services.NameLists;
import dev.faultline.protocols.services.RunNoteFact;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.watch.ApiWatch;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * Marks hosts whose lease has expired as not ready, taints them at a limited rate for each zone,
 * and evicts their pods when these no longer tolerate the taint.
 */
final class NodeLifecycleController {

  // The defaults of kube-controller-manager.
  private static final Duration MONITOR_PERIOD = Duration.ofSeconds(5);
  private static final Duration TAINT_INTERVAL = Duration.ofSeconds(10);
  private static final Duration SECONDARY_TAINT_INTERVAL = Duration.ofSeconds(100);
  private static final int UNHEALTHY_ZONE_PERCENT = 55;
  private static final int LARGE_ZONE_SIZE = 50;

  /** After so long a silence, missing leases say more about the API server than about hosts. */
  private static final Duration API_SERVER_TIMEOUT = ApiWatch.RESYNC_PERIOD.multipliedBy(3);

  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(21);

  private final ControllerContext shared;
  private final Context<?> context;
  private final SequencedMap<String, Zone> zones = new LinkedHashMap<>();
  private final SequencedMap<NodeId, Long> leases = new LinkedHashMap<>();

  /** When each tainted host got its NoExecute taint; never iterated. */
  private final Map<NodeId, Long> taints = new HashMap<>();

  private long apiServerHeard;
  private boolean wasAllDown;

  private static final class Zone {
    private final List<NodeId> hosts = new ArrayList<>();

    /** The unready hosts without a taint, in the order in which they failed. */
    private final SequencedSet<NodeId> queue = new LinkedHashSet<>();

    private OptionalLong lastTaint = OptionalLong.empty();
  }

  NodeLifecycleController(ControllerContext shared) {
    this.shared = shared;
    this.context = shared.context();
    this.apiServerHeard = context.nanoTime();
    for (HostState host : shared.state().hosts()) {
      String zone = PodPlacer.zoneOf(context.topology().locality(host.name()));
      zones.computeIfAbsent(zone, name -> new Zone()).hosts.add(host.name());
      leases.put(host.name(), context.nanoTime());
    }
  }

  void start() {
    PeriodicTimer.start(context, "node monitor", MONITOR_PERIOD, this::monitor);
  }

  void leaseRenewed(NodeId name) {
    leases.put(name, context.nanoTime());
    HostState host = shared.state().host(name);
    if (!host.isReady()) {
      shared.watch().write(List.of(host.withReady(true)));
    }
  }

  /**
   * Returns whether a machine has sent one of its last two heartbeats, even if it has not joined.
   */
  boolean isUp(NodeId host) {
    return context.nanoTime() - leases.getOrDefault(host, 0L) < HEARTBEAT_TIMEOUT.toNanos();
  }

  void apiServerResponded() {
    if (isApiServerSilent()) {
      resetLeases();
    }
    apiServerHeard = context.nanoTime();
  }

  private boolean isApiServerSilent() {
    return context.nanoTime() - apiServerHeard > API_SERVER_TIMEOUT.toNanos();
  }

  private void resetLeases() {
    leases.replaceAll((host, renewed) -> context.nanoTime());
  }

  private void monitor() {
    if (isApiServerSilent()) {
      return;
    }
    boolean isAllDown =
        shared.state().hosts().stream().filter(HostState::isPresent).noneMatch(HostState::isReady);
    if (wasAllDown && !isAllDown) {
      resetLeases();
    }
    wasAllDown = isAllDown;
    leases.forEach(this::checkLease);
    taints.keySet().removeIf(host -> isAllDown || shared.state().host(host).isReady());
    if (!isAllDown) {
      zones.values().forEach(this::taintNext);
    }
    if (!taints.isEmpty()) {
      List<Pod> evicted = shared.state().pods().filter(this::mustEvict).toList();
      evicted.stream()
          .filter(this::blocksItsReplacement)
          .forEach(pod -> context.report(new RunNoteFact.ReplicaStuck(pod.service())));
      if (!evicted.isEmpty()) {
        context.report(
            new Telemetry.Logged(
                ClusterEvent.Kind.HOST,
                NameLists.inLine(
                        evicted.stream().flatMap(pod -> pod.host().stream()).distinct().toList())
                    + " stayed not ready, so the pods there are evicted"));
      }
      shared.watch().write(evicted.stream().map(Pod::terminating).toList());
    }
  }

  private boolean blocksItsReplacement(Pod pod) {
    return pod.replica().isPresent() && !shared.plan().deletesPodsAtOnce(pod.service());
  }

  private void checkLease(NodeId name, long renewed) {
    HostState host = shared.state().host(name);
    Duration grace = shared.plan().config().cluster().nodeMonitorGracePeriod();
    if (host.isPresent() && host.isReady() && context.nanoTime() - renewed > grace.toNanos()) {
      List<ApiObject> changes = new ArrayList<>(List.of(host.withReady(false)));
      shared
          .state()
          .pods()
          .filter(pod -> pod.isOn(name) && pod.status().isReady())
          .forEach(
              pod -> changes.add(pod.with(new PodStatus(true, false, pod.status().restarts()))));
      shared.watch().write(changes);
    }
  }

  /** A partly disrupted zone is tainted slowly, or not at all; one that is all down, normally. */
  private void taintNext(Zone zone) {
    List<NodeId> hosts =
        zone.hosts.stream().filter(host -> shared.state().host(host).isPresent()).toList();
    List<NodeId> unready =
        hosts.stream().filter(host -> !shared.state().host(host).isReady()).toList();
    zone.queue.removeIf(host -> shared.state().host(host).isReady());
    unready.stream().filter(host -> !taints.containsKey(host)).forEach(zone.queue::add);
    boolean isPartlyDisrupted =
        unready.size() > 2
            && unready.size() < hosts.size()
            && 100 * unready.size() >= UNHEALTHY_ZONE_PERCENT * hosts.size();
    if (zone.queue.isEmpty() || (isPartlyDisrupted && hosts.size() <= LARGE_ZONE_SIZE)) {
      return;
    }
    long interval = (isPartlyDisrupted ? SECONDARY_TAINT_INTERVAL : TAINT_INTERVAL).toNanos();
    long now = context.nanoTime();
    if (zone.lastTaint.isEmpty() || now - zone.lastTaint.getAsLong() >= interval) {
      taints.put(zone.queue.removeFirst(), now);
      zone.lastTaint = OptionalLong.of(now);
    }
  }

  private boolean mustEvict(Pod pod) {
    int toleration = shared.plan().service(pod.service()).spec().pod().tolerationSeconds();
    return pod.isActive()
        && pod.host()
            .map(taints::get)
            .filter(since -> context.nanoTime() - since >= Duration.ofSeconds(toleration).toNanos())
            .isPresent();
  }
}
