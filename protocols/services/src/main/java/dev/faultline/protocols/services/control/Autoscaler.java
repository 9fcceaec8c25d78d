package dev.faultline.protocols.services.control;

import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.protocols.services.ServicesMessage.PodMetric;
import dev.faultline.protocols.services.app.PodApplication;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.config.AutoscalerSpec;
import dev.faultline.protocols.services.plan.ResolvedService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The horizontal pod autoscaler of one service. */
final class Autoscaler {

  // The defaults of kube-controller-manager.
  private static final Duration SYNC_PERIOD = Duration.ofSeconds(15);
  private static final Duration CPU_INITIALIZATION_PERIOD = Duration.ofMinutes(5);
  private static final Duration INITIAL_READINESS_DELAY = Duration.ofSeconds(30);

  private final ControllerContext shared;
  private final ResolvedService service;
  private final AutoscalerSpec spec;
  private final PodMetrics metrics;
  private @Nullable ScalingLimiter limiter;
  private long requestedNanos;

  Autoscaler(ControllerContext shared, ResolvedService service, PodMetrics metrics) {
    this.shared = shared;
    this.service = service;
    this.spec = service.spec().autoscaler().orElseThrow();
    this.metrics = metrics;
  }

  void start() {
    PeriodicTimer.start(shared.context(), "autoscaler", SYNC_PERIOD, this::sync);
  }

  private void sync() {
    ServiceDeployment deployment = shared.state().deployment(service.index());
    int current = deployment.replicas();
    if (!shared.watch().isSynced() || current == 0) {
      return;
    }
    long now = shared.context().nanoTime();
    ScalingLimiter limits =
        Objects.requireNonNullElseGet(limiter, () -> new ScalingLimiter(spec, current, now));
    limiter = limits;
    limits.observe(current, requestedNanos);
    int desired = Math.clamp(current, spec.lowestReplicas(), spec.maxReplicas());
    OptionalInt recommended = desired == current ? recommend(current) : OptionalInt.empty();
    if (recommended.isPresent()) {
      desired = limits.normalize(current, recommended.getAsInt(), now);
    }
    if (desired == current && current < spec.maxReplicas() && recommended.orElse(0) <= current) {
      logIgnoredPods(current);
    }
    if (desired != current) {
      requestedNanos = now;
      shared.watch().write(List.of(deployment.scaledTo(desired)));
    }
  }

  /** Logs that it would scale up if it counted the CPU of the pods that are not ready. */
  private void logIgnoredPods(int current) {
    if (spec.cpuUtilization().isEmpty() || shared.state().healthyPods(service.index()) >= current) {
      return;
    }
    ReplicaCalculator.Pods all = group(PodMetric.MILLICORES, pod -> pod.status().isReady());
    if (new ReplicaCalculator(spec.cpuUtilization().get(), true).replicas(current, all).orElse(0)
        > current) {
      shared
          .context()
          .report(
              new Telemetry.Logged(
                  ClusterEvent.Kind.SCALING,
                  service.name()
                      + " is not scaled up, as the autoscaler ignores the CPU of new pods that are not ready"));
    }
  }

  /** Returns the highest recommendation. A metric without data prevents scaling down. */
  private OptionalInt recommend(int current) {
    List<OptionalInt> each = new ArrayList<>();
    spec.cpuUtilization()
        .map(target -> new ReplicaCalculator(target, true))
        .ifPresent(
            cpu -> each.add(cpu.replicas(current, group(PodMetric.MILLICORES, pod -> true))));
    spec.busyThreads()
        .map(target -> new ReplicaCalculator(target, false))
        .ifPresent(threads ->
            each.add(threads.replicas(current, group(PodMetric.BUSY_THREADS, pod -> false))));
    OptionalInt highest = each.stream().flatMapToInt(OptionalInt::stream).max();
    return each.contains(OptionalInt.empty()) && highest.orElse(0) < current
        ? OptionalInt.empty()
        : highest;
  }

  /** {@code groupPods}. CPU is given in percent of the request. */
  private ReplicaCalculator.Pods group(PodMetric metric, Predicate<Pod> mayBeStarting) {
    boolean isCpu = metric == PodMetric.MILLICORES;
    double scale = isCpu ? 100.0 / (double) service.spec().pod().resources().cpuRequest() : 1;
    List<Double> values = new ArrayList<>();
    int unready = 0;
    int missing = 0;
    for (Pod pod : shared.state().pods(service.index()).stream().filter(Pod::isActive).toList()) {
      Optional<PodMetrics.Sample> sample = metrics.of(pod, metric);
      if (pod.status().isRunning() && sample.isEmpty()) {
        missing++;
      } else if (!pod.status().isRunning()
          || (mayBeStarting.test(pod) && isStarting(pod, sample.orElseThrow()))) {
        unready++;
      } else {
        values.add(sample.orElseThrow().value() * scale);
      }
    }
    return new ReplicaCalculator.Pods(values, unready, missing);
  }

  /** Returns whether a pod's CPU use may still be that of its startup. */
  private boolean isStarting(Pod pod, PodMetrics.Sample sample) {
    Duration age = shared.times().age(pod);
    Duration sinceTransition = shared.times().sinceReadinessChanged(pod);
    if (age.compareTo(CPU_INITIALIZATION_PERIOD) < 0) {
      return !pod.status().isReady()
          || sinceTransition.compareTo(sample.age().plus(PodApplication.METRIC_RESOLUTION)) < 0;
    }
    return !pod.status().isReady()
        && age.minus(sinceTransition).compareTo(INITIAL_READINESS_DELAY) < 0;
  }
}
