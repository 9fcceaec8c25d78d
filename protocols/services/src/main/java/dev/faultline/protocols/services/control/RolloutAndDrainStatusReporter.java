package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.protocols.services.ApiObject.CanaryStatus;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.protocols.services.ApiObject.Template;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.NameLists;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.config.CanarySpec;
import dev.faultline.protocols.services.control.CommandFact.CommandEnded;
import dev.faultline.protocols.services.control.CommandFact.CommandStarted;
import dev.faultline.protocols.services.control.CommandFact.Kind;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports what keeps each rollout and drain from completing, until it completes or ends. */
final class RolloutAndDrainStatusReporter {

  private final Context<?> context;
  private final ResolvedCallGraph plan;
  private final ClusterState state;

  /** The commands in progress by their number, each with the text that says why it still is. */
  private final Map<Integer, Supplier<Optional<String>>> open = new TreeMap<>();

  private int commands;

  RolloutAndDrainStatusReporter(Context<?> context, ResolvedCallGraph plan, ClusterState state) {
    this.context = context;
    this.plan = plan;
    this.state = state;
  }

  /** Returns the action to run when the rollout's fault ends. */
  Runnable followRollout(int service, Template template) {
    String command = "the rollout of " + state.deployment(service).name();
    return follow(
        Kind.ROLLOUT,
        command,
        template.release().defects().isEmpty(),
        steps(service).stream()
            .flatMap(step -> step.pause().stream())
            .flatMap(pause -> pause.duration().stream())
            .mapToLong(Duration::toNanos)
            .sum(),
        () -> rolloutObstacle(state.deployment(service), template));
  }

  /** Returns the action to run when the drain's fault ends. */
  Runnable followDrain(List<NodeId> hosts) {
    return follow(
        Kind.DRAIN, "the drain of " + NameLists.inLine(hosts), true, 0, () -> drainObstacle(hosts));
  }

  private Runnable follow(
      Kind kind,
      String command,
      boolean isSound,
      long pausesNanos,
      Supplier<Optional<String>> obstacle) {
    int number = ++commands;
    open.put(number, () -> obstacle.get().map(why -> command + " did not complete: " + why));

    context.report(new CommandStarted(number, kind, command, isSound, pausesNanos));
    report();
    return () -> end(number, /* completed= */ false);
  }

  private void end(int number, boolean completed) {
    if (open.remove(number) != null) {
      context.report(new CommandEnded(number, completed));
    }
  }

  void report() {
    for (int number : List.copyOf(open.keySet())) {
      Optional<String> incomplete = Objects.requireNonNull(open.get(number)).get();
      context.report(new Telemetry.CommandProgressed(number, incomplete));
      if (incomplete.isEmpty()) {
        end(number, /* completed= */ true);
      }
    }
  }

  private Optional<String> rolloutObstacle(ServiceDeployment deployment, Template template) {
    if (deployment.template().revision() < template.revision()) {
      return Optional.of(ControlPlaneNodeIds.API_SERVER + " has not confirmed the new revision");
    }
    if (deployment.isComplete()) {
      return Optional.empty();
    }
    if (!deployment.template().equals(template)) {
      return Optional.of("a later rollout superseded it");
    }
    List<Pod> updated =
        state.pods(deployment.service()).stream()
            .filter(pod -> pod.isActive() && pod.template().equals(template))
            .toList();
    long ready = updated.stream().filter(Pod::isHealthy).count();
    return Optional.of(
        Stream.of(
                Optional.of(
                    ready + " of " + deployment.replicas() + " replicas are updated and ready"),
                listed(
                    "old pods that remain: ",
                    List.copyOf(state.pods(deployment.service())),
                    pod -> ready >= deployment.replicas() && !pod.template().equals(template)),
                canaryStep(deployment),
                Optional.of("they must stay ready for minReadySeconds")
                    .filter(any ->
                        ready > 0
                            && plan.service(deployment.service()).spec().minReadySeconds() > 0),
                listed("without a host: ", updated, pod -> pod.host().isEmpty()),
                listed("not ready: ", updated, pod -> pod.host().isPresent() && !pod.isHealthy()),
                listed(
                    "old pods that are not ready: ",
                    List.copyOf(state.pods(deployment.service())),
                    pod -> pod.isActive() && !pod.template().equals(template) && !pod.isHealthy()))
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; ")));
  }

  private List<CanarySpec.Step> steps(int service) {
    return plan.service(service)
        .spec()
        .strategy()
        .canary()
        .map(CanarySpec::steps)
        .orElse(List.of());
  }

  private Optional<String> canaryStep(ServiceDeployment deployment) {
    List<CanarySpec.Step> steps = steps(deployment.service());
    return deployment
        .status()
        .canary()
        .map(CanaryStatus::step)
        .filter(step -> step < steps.size())
        .map(step ->
            "the canary is "
                + (steps.get(step).pause().isPresent() ? "paused " : "")
                + "at step "
                + (step + 1)
                + " of "
                + steps.size());
  }

  private Optional<String> drainObstacle(List<NodeId> hosts) {
    if (!hosts.stream().allMatch(host -> state.host(host).isCordoned())) {
      return Optional.of(ControlPlaneNodeIds.API_SERVER + " has not confirmed the cordon");
    }
    Set<NodeId> drained = new HashSet<>(hosts);
    List<Pod> left =
        state.pods().filter(pod -> pod.host().filter(drained::contains).isPresent()).toList();
    return Stream.of(
            listed("a disruption budget blocks the eviction of ", left, this::isProtected),
            listed("not yet evicted: ", left, pod -> pod.isActive() && !isProtected(pod)),
            listed("still terminating: ", left, pod -> !pod.isActive()))
        .flatMap(Optional::stream)
        .reduce((one, other) -> one + "; " + other);
  }

  private boolean isProtected(Pod pod) {
    return DisruptionBudgets.blockEviction(plan, state, pod);
  }

  private static Optional<String> listed(String prefix, List<Pod> pods, Predicate<Pod> test) {
    List<NodeId> names = pods.stream().filter(test).map(Pod::name).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(prefix + NameLists.inLine(names));
  }
}
