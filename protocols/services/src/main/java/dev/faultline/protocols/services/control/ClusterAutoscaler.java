package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ApiObject.HostState;
import dev.faultline.protocols.services.ApiObject.Membership;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.NameLists;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Evict;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.config.ClusterAutoscalerSpec;
import dev.faultline.protocols.services.config.ClusterSpec;
import dev.faultline.protocols.services.config.Resources;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Adds hosts for pending pods and removes unneeded ones, after the Cluster Autoscaler's {@code
 * RunOnce}. All machines run from time 0; those that have not joined stand for the provider's
 * capacity.
 */
final class ClusterAutoscaler {

  // The defaults of --ok-total-unready-count, --max-total-unready-percentage and
  // --max-pod-eviction-time.
  private static final int OK_UNREADY_COUNT = 3;
  private static final int MAX_UNREADY_PERCENT = 45;
  private static final Duration MAX_EVICTION_TIME = Duration.ofMinutes(2);

  private final ControllerContext shared;
  private final Context<ServicesMessage> context;
  private final ClusterState state;
  private final ClusterAutoscalerSpec spec;
  private final Predicate<NodeId> isUp;

  /** The hosts that have been requested and have not joined yet. */
  private final SequencedSet<NodeId> upcoming = new LinkedHashSet<>();

  private final TimerQueue<NodeId> provisioning;

  /** Never iterated. */
  private final Map<NodeId, Long> unneededSince = new HashMap<>();

  /** The hosts of which the log says that a budget keeps them; never iterated. */
  private final Set<NodeId> keptByBudget = new HashSet<>();

  private long scaledUpNanos;
  private long scaledDownNanos;

  /** Creates an autoscaler; the provider can deliver only the machines that are up. */
  ClusterAutoscaler(ControllerContext shared, ClusterAutoscalerSpec spec, Predicate<NodeId> isUp) {
    this.shared = shared;
    this.context = shared.context();
    this.state = shared.state();
    this.spec = spec;
    this.isUp = isUp;
    this.provisioning = new TimerQueue<>(context, "provisioning", this::join);
    this.scaledUpNanos = context.nanoTime();
    this.scaledDownNanos = scaledUpNanos;
  }

  void start() {
    PeriodicTimer.start(context, "cluster autoscaler", spec.scanInterval(), this::scan);
  }

  private void scan() {
    if (!shared.watch().isSynced()) {
      return;
    }
    upcoming.removeIf(
        host -> state.host(host).isPresent() || (!provisioning.isSet(host) && !isUp.test(host)));
    upcoming.stream().filter(host -> !provisioning.isSet(host)).forEach(this::join);
    List<HostState> present = state.hosts().stream().filter(HostState::isPresent).toList();
    Optional<HostState> leaving =
        present.stream().filter(host -> host.membership() == Membership.LEAVING).findFirst();
    leaving.ifPresent(this::drain);
    if (!isHealthy(present)) {
      unneededSince.clear();
      return;
    }
    scaleUp();
    if (spec.scaleDownEnabled() && leaving.isEmpty() && present.size() > spec.minNodes()) {
      scaleDown(present);
    }
  }

  /** {@code IsClusterHealthy}: it does nothing while much of the cluster is down. */
  private static boolean isHealthy(List<HostState> present) {
    long unready = present.stream().filter(host -> !host.isReady()).count();
    return unready <= OK_UNREADY_COUNT
        || 100 * unready <= (long) MAX_UNREADY_PERCENT * present.size();
  }

  /**
   * Requests a host for each pending pod that fits on no host, present or upcoming, but on a new
   * one.
   */
  private void scaleUp() {
    List<Pod> pending = state.pods().filter(pod -> pod.isActive() && pod.host().isEmpty()).toList();
    if (pending.isEmpty()) {
      return;
    }
    PodPlacer placer = placer(pod -> true);
    upcoming.forEach(host -> placer.setPresent(host, true));
    for (Pod pod : pending) {
      if (placer.place(pod).isEmpty()) {
        placer.placeOnNewHost(pod, isUp).flatMap(Pod::host).ifPresent(this::request);
      }
    }
  }

  private void request(NodeId host) {
    upcoming.add(host);
    scaledUpNanos = context.nanoTime();
    provisioning.set(
        host, Duration.ofNanos(spec.provisioningTime().sample(context.random().nextLong())));
    log("a host is requested for pending pods");
  }

  private void log(String text) {
    context.report(new Telemetry.Logged(ClusterEvent.Kind.SCALING, text));
  }

  private void join(NodeId host) {
    if (isUp.test(host)) {
      shared.watch().write(List.of(state.host(host).withReady(true).with(Membership.JOINED)));
    }
  }

  /** Removes one host at a time. */
  private void scaleDown(List<HostState> present) {
    long now = context.nanoTime();
    boolean mayRemove = now - scaledUpNanos >= spec.scaleDownDelayAfterAdd().toNanos();
    for (HostState host : present.reversed()) {
      if (!isUnneeded(host)) {
        unneededSince.remove(host.name());
      } else if (now - unneededSince.computeIfAbsent(host.name(), name -> now)
              >= spec.scaleDownUnneededTime().toNanos()
          && mayRemove) {
        scaledDownNanos = now;
        unneededSince.remove(host.name());
        shared.watch().write(List.of(host.with(Membership.LEAVING)));
        logEvictions(host);
        return;
      }
    }
  }

  private void logEvictions(HostState host) {
    List<Pod> pods = podsOn(host).stream().filter(Pod::isActive).toList();
    if (!pods.isEmpty()) {
      log(
          host.name()
              + " is underused, so the cluster autoscaler evicts "
              + NameLists.inLine(pods.stream().map(Pod::name).toList()));
    }
  }

  /** A host is unneeded if it is underused, and all its pods may be evicted and fit elsewhere. */
  private boolean isUnneeded(HostState host) {
    List<Pod> pods = podsOn(host).stream().filter(Pod::isActive).toList();
    if (!host.isReady() || utilization(pods) >= spec.scaleDownUtilizationThreshold().value()) {
      return false;
    }
    Optional<Pod> blocking =
        pods.stream()
            .filter(pod -> DisruptionBudgets.blockEviction(shared.plan(), state, pod))
            .findFirst();
    if (blocking.isEmpty()) {
      return fitElsewhere(pods, host);
    }
    if (!keptByBudget.contains(host.name()) && fitElsewhere(pods, host)) {
      keptByBudget.add(host.name());
      log(
          host.name()
              + " is underused, but a disruption budget blocks the eviction of "
              + blocking.get().name());
    }
    return false;
  }

  private boolean fitElsewhere(List<Pod> pods, HostState host) {
    PodPlacer placer = placer(pod -> !pod.isOn(host.name()));
    placer.setPresent(host.name(), false);
    return pods.stream().allMatch(pod -> placer.place(pod).isPresent());
  }

  private double utilization(List<Pod> pods) {
    ClusterSpec cluster = shared.plan().config().cluster();
    List<Resources> each =
        pods.stream()
            .map(pod -> shared.plan().service(pod.service()).spec().pod().resources())
            .toList();
    return Math.max(
        (double) each.stream().mapToLong(Resources::cpuRequest).sum()
            / (1000.0 * cluster.hostCpu()),
        (double) each.stream().mapToLong(Resources::memoryRequest).sum()
            / (double) cluster.hostMemory().bytes());
  }

  /** Evicts the pods of a leaving host, and keeps the host if their budgets refuse for too long. */
  private void drain(HostState host) {
    List<Pod> pods = podsOn(host);
    List<Pod> active = pods.stream().filter(Pod::isActive).toList();
    if (pods.isEmpty()) {
      shared.watch().write(List.of(host.with(Membership.ABSENT)));
    } else if (!active.isEmpty()
        && context.nanoTime() - scaledDownNanos > MAX_EVICTION_TIME.toNanos()) {
      shared.watch().write(List.of(host.with(Membership.JOINED)));
    } else {
      active.forEach(pod -> context.send(ControlPlaneNodeIds.API_SERVER, new Evict(pod.name())));
    }
  }

  private List<Pod> podsOn(HostState host) {
    return state.pods().filter(pod -> pod.isOn(host.name())).toList();
  }

  private PodPlacer placer(Predicate<Pod> counted) {
    return new PodPlacer(shared.plan(), state, context.topology()::locality, counted);
  }
}
