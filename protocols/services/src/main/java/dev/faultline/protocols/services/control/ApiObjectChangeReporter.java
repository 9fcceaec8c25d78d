package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.CanaryStatus;
import dev.faultline.protocols.services.ApiObject.DeploymentStatus;
import dev.faultline.protocols.services.ApiObject.HostState;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.protocols.services.RunNoteFact;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.callgraph.ClusterEvent.Kind;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.config.CanarySpec;
import dev.faultline.protocols.services.config.SpreadConstraint;
import dev.faultline.protocols.services.config.StatefulSetSpec;
import dev.faultline.protocols.services.config.TopologyKey;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.trace.SilentDetection;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.BitSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/** Reports the changes that the API server stores as facts. */
final class ApiObjectChangeReporter {

  private final Context<?> context;

  private final ResolvedCallGraph plan;

  /** The services whose latest change of revision was a rollback. */
  private final BitSet rollingBack = new BitSet();

  private final ClusterState state;
  private final int[] unready;
  private long totalUnready = -1;

  ApiObjectChangeReporter(Context<?> context, ResolvedCallGraph plan, ClusterState state) {
    this.context = context;

    this.plan = plan;
    this.state = state;
    this.unready = new int[plan.services().size()];
  }

  void reportChange(ApiObject before, ApiObject after, long revision) {
    switch (after) {
      case Pod pod -> reportPod((Pod) before, pod, revision);
      case ServiceDeployment deployment -> reportDeployment((ServiceDeployment) before, deployment);
      case HostState host -> reportHost((HostState) before, host);
    }
  }

  private void reportHost(HostState before, HostState host) {
    NodeId name = host.name();
    if (host.isPresent() != before.isPresent()) {
      log(
          Kind.HOST,
          withZone(name)
              + (host.isPresent() ? " joins the cluster" : " is removed from the cluster"));
    } else if (host.isPresent() && host.isReady() != before.isReady()) {
      context.report(
          host.isReady() ? new ServicesFact.HostReady(name) : new ServicesFact.HostNotReady(name));
      if (!host.isReady()) {
        log(Kind.HOST, withZone(name) + " is marked as not ready");
      }
    }
  }

  private void reportPod(Pod before, Pod pod, long revision) {
    if (before.host().isEmpty() && pod.host().isPresent()) {
      context.report(new ServicesFact.PodScheduled(pod.name(), pod.host().get()));
      if (movesVolume(pod)) {
        context.report(new RunNoteFact.VolumeMoved(pod.service()));
      }
    }
    if (before.isActive() && !pod.isActive()) {
      context.report(new ServicesFact.PodTerminating(pod.name()));
    }
    if (before.isStandby() && !pod.isStandby()) {
      context.report(new ServicesFact.PrimaryPromoted(pod.name()));
      logFailover(pod);
    }
    if (!placement(before).equals(placement(pod))) {
      context.report(placement(pod));
    }
    if ((before.routing() == Routing.READY) != (pod.routing() == Routing.READY)) {
      context.report(new ServicesFact.EndpointChanged(pod.name(), pod.routing(), revision));
    }
    if (before.routing() == Routing.READY && pod.routing() != Routing.READY && pod.isActive()) {
      context.report(new SilentDetection(pod.name()));
      // A fault on a whole service names the service, not its pods.
      context.report(new SilentDetection(state.deployment(pod.service()).name()));
    }
  }

  private boolean movesVolume(Pod pod) {
    return plan.service(pod.service())
            .spec()
            .statefulSet()
            .flatMap(StatefulSetSpec::volumeDomain)
            .isPresent()
        && pod.replica()
            .flatMap(ApiObject.Replica::volumeHost)
            .filter(host -> !pod.isOn(host))
            .isPresent();
  }

  private Telemetry.PodPlaced placement(Pod pod) {
    boolean isDatabase = plan.service(pod.service()).spec().database().isPresent();
    Optional<NodeId> host =
        pod.lifecycle() == ApiObject.Lifecycle.DELETED ? Optional.empty() : pod.host();
    return new Telemetry.PodPlaced(pod.name(), host, isDatabase && !pod.isStandby());
  }

  /** The old primary, unless it has been deleted, is demoted after the new one is promoted. */
  private void logFailover(Pod promoted) {
    String from =
        state.pods(promoted.service()).stream()
            .filter(pod -> !pod.isStandby() && !pod.name().equals(promoted.name()))
            .findFirst()
            .map(old -> " from " + withHost(old))
            .orElse("");
    log(
        Kind.FAILOVER,
        state.deployment(promoted.service()).name()
            + " fails over"
            + from
            + " to "
            + withHost(promoted));
  }

  private String withHost(Pod pod) {
    return pod.name() + pod.host().map(host -> " on " + withZone(host)).orElse("");
  }

  private String withZone(NodeId host) {
    String zone = context.topology().locality(host).zone();
    return host + (zone.isEmpty() ? "" : " (" + zone + ")");
  }

  private void log(Kind kind, String text) {
    context.report(new Telemetry.Logged(kind, text));
  }

  private void reportDeployment(ServiceDeployment before, ServiceDeployment after) {
    int revision = after.template().revision();
    if (before.replicas() != after.replicas()) {
      context.report(new ServicesFact.Scaled(after.name(), before.replicas(), after.replicas()));
      log(
          Kind.SCALING,
          after.name()
              + " is scaled from "
              + before.replicas()
              + " to "
              + after.replicas()
              + " replicas");
    }
    after
        .status()
        .canary()
        .filter(now ->
            now.weight() < CanarySpec.FULL_WEIGHT
                && now.weight() > before.status().canary().map(CanaryStatus::weight).orElse(0))
        .ifPresent(now ->
            log(
                Kind.ROLLOUT,
                after.name()
                    + " has a canary with a weight of "
                    + now.weight()
                    + " %"
                    + shareOfPods(after, now)));
    if (before.template().revision() != revision) {
      context.report(new ServicesFact.RolloutStarted(after.name(), revision));
      if (after.replicas() > plan.service(after.service()).spec().replicas()) {
        context.report(new RunNoteFact.ReplicasKept(after.service(), after.replicas()));
      }
      rollingBack.set(after.service(), revision < before.template().revision());
      if (rollingBack.get(after.service())) {
        log(Kind.ROLLOUT, after.name() + " begins to roll back, as the fault has ended");
      }
    } else if (!before.isComplete() && after.isComplete()) {
      context.report(new ServicesFact.RolloutCompleted(after.name(), revision));
      String change = rollingBack.get(after.service()) ? "rollback" : "rollout";
      log(Kind.ROLLOUT, after.name() + " completes its " + change);
      plan.service(after.service()).spec().pod().topologySpreadConstraints().stream()
          .filter(SpreadConstraint::isRequired)
          .forEach(constraint -> logSkew(after, constraint));
    }
  }

  /** Without a traffic router, the calls follow the pods, of which there may be too few. */
  private String shareOfPods(ServiceDeployment deployment, CanaryStatus canary) {
    if (canary.isRouted() || deployment.replicas() == 0) {
      return "";
    }
    CanaryReplicas pods =
        CanaryReplicas.of(
            plan.service(deployment.service()).spec().strategy(),
            deployment.replicas(),
            canary.weight());
    int all = pods.canary() + pods.stable();
    long percent = Math.round(100.0 * pods.canary() / all);
    return percent == canary.weight()
        ? ""
        : ", but "
            + pods.canary()
            + " of "
            + NumberFormats.count(all, "pod")
            + ", and so "
            + percent
            + " % of the calls";
  }

  /** The scheduler counts the old pods too, so their removal can leave the new ones skewed. */
  private void logSkew(ServiceDeployment deployment, SpreadConstraint constraint) {
    boolean isByZone = constraint.topologyKey() == TopologyKey.ZONE;
    Function<NodeId, String> domain =
        host -> isByZone ? PodPlacer.zoneOf(context.topology().locality(host)) : host.name();
    Map<String, Integer> pods = new TreeMap<>();
    state.hosts().stream()
        .filter(HostState::isPresent)
        .forEach(host -> pods.put(domain.apply(host.name()), 0));
    state.pods(deployment.service()).stream()
        .filter(Pod::isActive)
        .flatMap(pod -> pod.host().stream())
        .forEach(host -> pods.merge(domain.apply(host), 1, Integer::sum));
    IntSummaryStatistics counts =
        pods.values().stream().mapToInt(count -> count).summaryStatistics();
    if (counts.getMax() - counts.getMin() > constraint.maxSkew()) {
      log(
          Kind.ROLLOUT,
          deployment.name()
              + " is left with "
              + counts.getMin()
              + " to "
              + counts.getMax()
              + " pods per "
              + (isByZone ? "zone" : "host")
              + ", beyond its maxSkew of "
              + constraint.maxSkew());
    }
  }

  /**
   * Reports a write of the Deployment controller that is about to be stored, if it moves replicas
   * between the versions of a rollout.
   *
   * @param lostUnseen counts the pods that the controller may wrongly believe to be ready
   */
  void reportRolloutStep(ServiceDeployment next, List<ApiObject> written, IntSupplier lostUnseen) {
    int service = next.service();
    DeploymentStatus before = state.deployment(service).status();
    if (next.isComplete() || before.scaledFor() != next.replicas() || written.size() == 1) {
      return;
    }
    int pods = (int) state.pods(service).stream().filter(Pod::isActive).count();
    int created = 0;
    int terminatedReady = 0;
    for (ApiObject object : written) {
      if (object instanceof Pod pod) {
        pods += pod.isActive() ? 1 : -1;
        created += pod.isActive() ? 1 : 0;
        terminatedReady +=
            state.pod(service, pod.name()).filter(Pod::isHealthy).isPresent() ? 1 : 0;
      }
    }
    context.report(
        new ServicesFact.RolloutStepped(
            next.name(),
            next.replicas(),
            pods,
            state.healthyPods(service) - terminatedReady,
            created,
            terminatedReady,
            lostUnseen.getAsInt()));
  }

  void reportReplicas(IntStream services) {
    if (totalUnready < 0) {
      // The first report of this process: the initial or recovered pods were not seen as changes.
      state.pods().map(this::placement).forEach(context::report);
    }
    services.forEach(service -> {
      int desired = state.deployment(service).replicas();
      int ready = state.healthyPods(service);
      unready[service] = Math.max(0, desired - ready);
      context.report(new Telemetry.ReplicasChanged(service, desired, ready));
    });
    long total = IntStream.of(unready).sum();
    if (total != totalUnready) {
      totalUnready = total;
      context.report(new ServicesFact.UnreadyReplicas(total));
    }
  }
}
