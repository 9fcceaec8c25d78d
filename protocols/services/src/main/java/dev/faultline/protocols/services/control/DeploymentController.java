package dev.faultline.protocols.services.control;

import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.CanaryStatus;
import dev.faultline.protocols.services.ApiObject.DeploymentStatus;
import dev.faultline.protocols.services.ApiObject.Lifecycle;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.PodStatus;
import dev.faultline.protocols.services.ApiObject.ReplicaSet;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.protocols.services.ApiObject.Template;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.config.DeploymentStrategy;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The Deployment and ReplicaSet controllers. Each step resizes the ReplicaSets, and creates and
 * deletes pods to match, in one write. It also runs the steps of canaries and of StatefulSets.
 */
final class DeploymentController {

  private final ControllerContext shared;

  /** The services to reconcile. One stays dirty until a reconciliation has nothing to write. */
  private final BitSet dirty = new BitSet();

  /** Fires when a pod has been ready for {@code minReadySeconds}. */
  private final TimerQueue<Integer> availability;

  private final TimerQueue<Integer> progressDeadlines;
  private final CanaryController canaries;

  /** The state of each rollout when it was last reconciled; never iterated. */
  private final Map<Integer, Progress> progress = new HashMap<>();

  private record Progress(int revision, long updated, long old, long ready, long available) {
    boolean isBeyond(Progress before) {
      return revision != before.revision
          || updated > before.updated
          || old < before.old
          || ready > before.ready
          || available > before.available;
    }
  }

  DeploymentController(ControllerContext shared) {
    this.shared = shared;
    this.canaries = new CanaryController(shared.context(), this::reconcile);
    this.availability = new TimerQueue<>(shared.context(), "minReadySeconds", this::reconcile);
    this.progressDeadlines =
        new TimerQueue<>(shared.context(), "progress deadline", this::reportStall);
  }

  /** Returns a pending pod. A database's pod starts as a standby. */
  static Pod newPod(ResolvedService service, int number, Template template) {
    return new Pod(
        service.pod(number),
        service.index(),
        number,
        template,
        Optional.empty(),
        PodStatus.PENDING,
        Lifecycle.ACTIVE,
        service.spec().database().isPresent(),
        Optional.empty());
  }

  void markDirty(int service) {
    dirty.set(service);
  }

  void reconcileDirty() {
    IntStream.of(dirty.stream().toArray()).forEach(this::reconcile);
  }

  private void reconcile(int index) {
    ResolvedService service = shared.plan().service(index);
    ServiceDeployment deployment = shared.state().deployment(index);
    Collection<Pod> all = shared.state().pods(index);
    List<Pod> active = all.stream().filter(Pod::isActive).toList();
    ReconcileStep step =
        service.spec().statefulSet().isPresent()
            ? new StatefulSetController(service, deployment, all, pod -> isAvailable(service, pod))
                .step()
            : deploymentStep(service, deployment, all, active);
    List<ApiObject> changes = new ArrayList<>(step.pods());
    boolean isComplete =
        step.sets().size() == 1
            && step.canary().isEmpty()
            && changes.isEmpty()
            && available(service, active, deployment.template()) == deployment.replicas();
    int completed = isComplete || deployment.isComplete() ? deployment.template().revision() : -1;
    ServiceDeployment next =
        deployment.with(
            new DeploymentStatus(
                step.sets(),
                deployment.replicas(),
                step.podsCreated(),
                completed,
                step.canary(),
                step.volumes()));
    dirty.set(index, !changes.isEmpty() || !next.equals(deployment));
    if (dirty.get(index)) {
      changes.addFirst(next);
      shared.watch().write(changes);
    }
    awaitAvailability(service, active);
    trackProgress(service, deployment, active);
  }

  private ReconcileStep deploymentStep(
      ResolvedService service,
      ServiceDeployment deployment,
      Collection<Pod> all,
      List<Pod> active) {
    DeploymentStrategy strategy = service.spec().strategy();
    ToIntFunction<Template> available = template -> countedAvailable(service, active, template);
    Optional<CanaryStatus> canary = canaries.advance(strategy, deployment, available);
    ServiceDeployment advanced = deployment.with(deployment.status().with(canary));
    ReplicaSetSizer sizer = new ReplicaSetSizer(advanced, strategy, available);
    List<ReplicaSet> sets =
        canary.isPresent()
            ? canaries.resize(strategy, advanced, sizer)
            : sizer.step(
                all.stream().anyMatch(pod -> !pod.template().equals(deployment.template())));
    List<Pod> changes = new ArrayList<>();
    int podsCreated = matchPods(service, deployment, sets, active, changes);
    return new ReconcileStep(sets, podsCreated, canary, List.of(), changes);
  }

  /** Adds the pods to create and to delete; returns the number of the latest pod. */
  private int matchPods(
      ResolvedService service,
      ServiceDeployment deployment,
      List<ReplicaSet> sets,
      List<Pod> active,
      List<Pod> changes) {
    int number = deployment.status().podsCreated();
    Set<Pod> kept = new HashSet<>();
    for (ReplicaSet set : sets) {
      List<Pod> own = active.stream().filter(pod -> pod.template().equals(set.template())).toList();
      kept.addAll(
          own.size() <= set.replicas()
              ? own
              : own.stream()
                  .sorted(deletionOrder(service, active))
                  .skip(own.size() - set.replicas())
                  .toList());
      for (int i = own.size(); i < set.replicas(); i++) {
        changes.add(newPod(service, ++number, set.template()));
      }
    }
    active.stream()
        .filter(pod -> !kept.contains(pod))
        .forEach(pod -> changes.add(pod.terminating()));
    return number;
  }

  /** {@code ActivePodsWithRanks}, but a database's primary goes last. */
  private Comparator<Pod> deletionOrder(ResolvedService service, List<Pod> active) {
    Map<Optional<NodeId>, Long> perHost =
        active.stream().collect(Collectors.groupingBy(Pod::host, Collectors.counting()));
    return Comparator.comparing((Pod pod) -> pod.host().isPresent())
        .thenComparing(pod -> pod.status().isRunning())
        .thenComparing(pod -> pod.status().isReady())
        .thenComparing(pod -> isAvailable(service, pod))
        .thenComparing(pod -> !pod.isStandby())
        .thenComparingLong(pod -> -perHost.getOrDefault(pod.host(), 0L))
        .thenComparing(shared.times()::sinceReadinessChanged)
        .thenComparingInt(pod -> -pod.status().restarts())
        .thenComparingInt(pod -> -pod.number());
  }

  private int countedAvailable(ResolvedService service, List<Pod> active, Template template) {
    int existing = (int) active.stream().filter(pod -> pod.template().equals(template)).count();
    return shared.rules().availableForRollout(available(service, active, template), existing);
  }

  private int available(ResolvedService service, List<Pod> active, Template template) {
    return (int)
        active.stream()
            .filter(pod -> pod.template().equals(template) && isAvailable(service, pod))
            .count();
  }

  private boolean isAvailable(ResolvedService service, Pod pod) {
    return pod.status().isReady() && !untilAvailable(service, pod).isPositive();
  }

  private Duration untilAvailable(ResolvedService service, Pod pod) {
    return Duration.ofSeconds(service.spec().minReadySeconds())
        .minus(shared.times().sinceReadinessChanged(pod));
  }

  private void awaitAvailability(ResolvedService service, List<Pod> active) {
    active.stream()
        .filter(pod -> pod.status().isReady())
        .map(pod -> untilAvailable(service, pod))
        .filter(Duration::isPositive)
        .min(Comparator.naturalOrder())
        .ifPresent(wait -> availability.set(service.index(), wait));
  }

  private void trackProgress(
      ResolvedService service, ServiceDeployment deployment, List<Pod> active) {
    // A StatefulSet has no progress deadline.
    if (deployment.isComplete()
        || service.spec().statefulSet().isPresent()
        || CanaryController.isWaiting(service.spec().strategy(), deployment)) {
      progress.remove(service.index());
      progressDeadlines.cancel(service.index());
      return;
    }
    long updated =
        active.stream().filter(pod -> pod.template().equals(deployment.template())).count();
    Progress now =
        new Progress(
            deployment.template().revision(),
            updated,
            active.size() - updated,
            shared.state().healthyPods(service.index()),
            active.stream().filter(pod -> isAvailable(service, pod)).count());
    Progress before = progress.put(service.index(), now);
    if (before == null || now.isBeyond(before)) {
      progressDeadlines.set(
          service.index(), Duration.ofSeconds(service.spec().progressDeadlineSeconds()));
    }
  }

  private void reportStall(int service) {
    ServiceDeployment deployment = shared.state().deployment(service);
    shared
        .context()
        .report(
            new ServicesFact.RolloutStalled(deployment.name(), deployment.template().revision()));
    String text = deployment.name() + " stalls: its rollout exceeds progressDeadlineSeconds";
    shared.context().report(new Telemetry.Logged(ClusterEvent.Kind.ROLLOUT, text));
  }
}
