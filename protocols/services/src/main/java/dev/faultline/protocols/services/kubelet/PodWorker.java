package dev.faultline.protocols.services.kubelet;

import dev.faultline.node.ContainerHandle;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.PodStatus;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.ProbeKind;
import dev.faultline.protocols.services.ServicesMessage.ProbeResponse;
import dev.faultline.protocols.services.app.PodApplication;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.config.Cpu;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.config.Resources;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.values.NodeId;
import dev.faultline.work.CpuLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the container of one pod: starts it, probes it, restarts it and terminates it. */
final class PodWorker {

  /** The lowest {@code cpu.shares} of a container, in cores. */
  private static final double MIN_WEIGHT = 2.0 / 1024;

  private final KubeletContext host;
  private final Context<ServicesMessage> context;
  private final Pod pod;
  private final ResolvedService service;
  private final PodSpec spec;
  private final ContainerHandle<ServicesMessage> container;
  private final ImagePuller image;
  private final Map<ProbeKind, Prober> probers = new EnumMap<>(ProbeKind.class);
  private final BackOff backOff = BackOff.ofRestarts();
  private final Timer restart;
  private final Timer preStop;

  private boolean hasRun;
  private boolean hasRunSinceBoot;
  private boolean isRunning;
  private boolean isReady;
  private boolean isStopping;
  private boolean isTerminating;
  private int restarts;
  private Optional<String> failedProbe = Optional.empty();
  private long startedNanos;
  private long cpuReadNanos;
  private boolean ranSinceCpuRead;

  PodWorker(KubeletContext host, Pod pod) {
    this.host = host;
    this.context = host.context();
    this.pod = pod;
    this.service = host.plan().service(pod.service());
    this.spec = service.spec().pod();
    this.container = host.runtime().create(pod.name(), service.id(), cpuLimits(service.spec()));
    this.image = new ImagePuller(host, pod, spec, () -> run(false));
    this.restart = context.timer("restart", image::ensure);
    this.preStop = context.timer("preStop", this::signal);
    this.hasRun = pod.status().isRunning();
    this.restarts = pod.status().restarts();
    this.cpuReadNanos = container.cpuNanos();
    for (ProbeKind kind : ProbeKind.values()) {
      PodApplication.probeOf(spec, kind)
          .ifPresent(probe ->
              probers.put(kind, new Prober(context, pod.name(), kind, probe, this::probed)));
    }
  }

  private static CpuLimits cpuLimits(ServiceSpec service) {
    Resources resources = service.pod().resources();
    long limit = resources.limits().cpu().map(Cpu::millicores).orElse(0L);
    return new CpuLimits(
        Math.max(MIN_WEIGHT, (double) resources.cpuRequest() / 1000),
        limit == 0 ? Double.POSITIVE_INFINITY : (double) limit / 1000,
        service.process().parallelism().most());
  }

  void start() {
    probers.values().forEach(prober -> prober.startTicker(false));
    image.ensure();
  }

  /** Starts a pod that has been ready since long before time 0. */
  void startWarm() {
    probers.values().forEach(prober -> prober.startTicker(true));
    run(true);
  }

  private void run(boolean isWarm) {
    if (hasRun && !isWarm) {
      restarts++;
      context.report(new ServicesFact.ContainerRestarted(pod.name(), restarts));
      context.report(new Telemetry.Restarted(service.index(), failedProbe, !hasRunSinceBoot));
      failedProbe = Optional.empty();
    }
    PodApplication.Environment environment =
        new PodApplication.Environment(
            host.plan(), service, pod.template().release(), host.endpoints(), host.rules(), isWarm);
    container.start((own, process) -> new PodApplication(own, process, environment), this::exited);
    hasRun = true;
    hasRunSinceBoot = true;
    isRunning = true;
    isReady = isWarm;
    ranSinceCpuRead = isWarm;
    startedNanos = context.nanoTime() - (isWarm ? Duration.ofDays(1).toNanos() : 0);
    Prober startup = probers.get(ProbeKind.STARTUP);
    if (!isWarm && startup != null) {
      startup.enable(0);
    } else {
      started();
    }
    host.statusChanged().accept(this);
  }

  /** The container has passed its startup probe, if it has one. */
  private void started() {
    long age = context.nanoTime() - startedNanos;
    withProber(ProbeKind.STARTUP, Prober::disable);
    withProber(ProbeKind.LIVENESS, prober -> prober.enable(age));
    withProber(ProbeKind.READINESS, prober -> prober.enable(age));
    isReady |= !probers.containsKey(ProbeKind.READINESS);
    if (!isReady) {
      // The kubelet probes an unready container whenever it computes the pod's status.
      context.timer("probe", () -> withProber(ProbeKind.READINESS, Prober::trigger)).restart(0);
    }
  }

  private void withProber(ProbeKind kind, Consumer<Prober> action) {
    Optional.ofNullable(probers.get(kind)).ifPresent(action);
  }

  void probed(ProbeResponse response) {
    withProber(response.kind(), prober -> prober.responded(response));
  }

  private void probed(ProbeKind kind, boolean isHealthy) {
    boolean wasReady = isReady;
    if (!isHealthy && (kind != ProbeKind.READINESS || wasReady)) {
      context.report(new ServicesFact.ProbeFailed(pod.name(), kind));
    }
    if (kind == ProbeKind.READINESS) {
      isReady = isHealthy;
    } else if (!isHealthy) {
      failedProbe = Optional.of(kind.name().toLowerCase(Locale.ROOT));
      stopContainer();
    } else if (kind == ProbeKind.STARTUP) {
      started();
    }
    if (isReady != wasReady) {
      host.statusChanged().accept(this);
    }
  }

  /** Ends the pod for good. */
  void terminate() {
    if (!isTerminating) {
      isTerminating = true;
      restart.cancel();
      image.cancel();
      if (isRunning) {
        stopContainer();
      } else {
        stopProbers();
      }
    }
  }

  /** Runs the preStop hook for at most the grace period; the readiness probe continues. */
  private void stopContainer() {
    if (!isStopping) {
      isStopping = true;
      withProber(ProbeKind.STARTUP, Prober::disable);
      withProber(ProbeKind.LIVENESS, Prober::disable);
      preStop.restart(Collections.min(List.of(spec.preStop(), grace())));
    }
  }

  private void signal() {
    container.stop(
        Collections.max(List.of(grace().minus(spec.preStop()), PodSpec.MIN_GRACE)).toNanos());
  }

  private Duration grace() {
    return Duration.ofSeconds(spec.terminationGracePeriodSeconds());
  }

  private void exited() {
    isRunning = false;
    isReady = false;
    isStopping = false;
    preStop.cancel();
    probers.values().forEach(Prober::disable);
    if (isTerminating) {
      stopProbers();
    } else {
      restart.restart(backOff.next(context.nanoTime() - startedNanos));
    }
    host.statusChanged().accept(this);
  }

  private void stopProbers() {
    probers.values().forEach(Prober::stop);
  }

  /** Removes the container of a terminated pod, which can then never run again. */
  void removeContainer() {
    container.remove();
  }

  /** Returns the CPU time since the last call; empty unless the container ran all that time. */
  Optional<Long> takeCpuNanos() {
    long used = container.cpuNanos() - cpuReadNanos;
    boolean isComplete = isRunning && ranSinceCpuRead;
    cpuReadNanos += used;
    ranSinceCpuRead = isRunning;
    return isComplete ? Optional.of(used) : Optional.empty();
  }

  PodStatus status() {
    return new PodStatus(hasRun, isReady, restarts);
  }

  boolean hasTerminated() {
    return isTerminating && !isRunning;
  }

  NodeId name() {
    return pod.name();
  }

  ResolvedService service() {
    return service;
  }

  ImagePuller image() {
    return image;
  }
}
