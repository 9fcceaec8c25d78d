package dev.faultline.protocols.services.system;

import dev.faultline.callgraph.PodNames;
import dev.faultline.fault.Effect;
import dev.faultline.order.Release;
import dev.faultline.protocols.services.config.ClusterSpec;
import dev.faultline.protocols.services.config.Cpu;
import dev.faultline.protocols.services.config.Memory;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.config.Resources;
import dev.faultline.protocols.services.config.TopologyKey;
import dev.faultline.protocols.services.control.PodPlacer;
import dev.faultline.protocols.services.monitoring.Prometheus;
import dev.faultline.protocols.services.plan.Plan;
import dev.faultline.protocols.services.plan.ServicePlan;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.protocols.services.watch.InitialState;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the settings that do not suit the hosts, the network or the faults of a run. */
record MisfitFinder(Plan plan, RunSettings run, InitialState initial) {

  List<Misfit> all() {
    List<Misfit> misfits = new ArrayList<>();
    ClusterState state = new ClusterState(initial.objects());
    for (ServicePlan service : plan.services()) {
      long pending =
          state.pods(service.index()).stream().filter(pod -> pod.host().isEmpty()).count();
      if (pending > 0) {
        misfits.add(unschedulable(service, pending));
      } else if (zones() == 1) {
        addSpreadingOverOneZone(service, misfits);
      }
      addBytesOfMemory(service, misfits);
      if (run.placement().sites().stream().anyMatch(site -> site.name().equals(service.name()))) {
        misfits.add(new Misfit(path(service), "a failure domain has this name too", true));
      }
      addMinutesOfCpu(service, misfits);
      addReplicasOutsideAutoscaler(service, misfits);
      addMissingPods(service, misfits);
      if (isRolledOutNeverReady(service) && service.spec().pod().readinessProbe().isEmpty()) {
        misfits.add(
            new Misfit(
                path(service), "it has no readinessProbe, so neverReady has no effect", false));
      }
    }
    plan.config().monitoring().ifPresent(monitoring -> addShortWindows(monitoring, misfits));
    if (plan.config()
        .monitoring()
        .flatMap(MonitoringSpec::slo)
        .filter(slo -> Prometheus.FAST_BURN_RATE * (1 - slo.objective().value()) >= 1)
        .isPresent()) {
      misfits.add(
          new Misfit(
              "monitoring.slo",
              "with so low an objective, even a total outage cannot fire slo/FastBurn",
              false));
    }
    if (run.service().isPresent()) {
      misfits.add(
          new Misfit(
              "services",
              "system.serviceTime delays only the kubelets; a request takes the cpu and wait of its endpoint",
              false));
    }
    if (!run.network().checksums()) {
      misfits.add(new Misfit("services", "calls need network.checksums, as TCP has them", true));
    }
    return misfits;
  }

  private Misfit unschedulable(ServicePlan service, long pending) {
    ClusterSpec cluster = plan.config().cluster();
    Resources resources = service.spec().pod().resources();
    boolean fitsEmptyHost =
        resources.cpuRequest() <= 1000L * cluster.hostCpu()
            && resources.memoryRequest() <= cluster.hostMemory().bytes();
    String hosts =
        "cluster.hostCpu " + cluster.hostCpu() + " and hostMemory " + cluster.hostMemory();
    if (!fitsEmptyHost) {
      return new Misfit(
          path(service) + ".resources",
          "a pod requests cpu "
              + new Cpu(resources.cpuRequest())
              + " and memory "
              + new Memory(resources.memoryRequest())
              + ", which fits no host with "
              + hosts
              + millicoresHint(new Cpu(resources.cpuRequest())),
          true);
    }
    if (service.spec().pod().podAntiAffinity().equals(Optional.of(TopologyKey.ZONE))
        && service.spec().replicas() > zones()) {
      return new Misfit(
          path(service) + ".podAntiAffinity",
          "it allows one pod in each zone, so at most "
              + zones()
              + " of "
              + service.spec().replicas()
              + " pods can run; put the hosts in more network.zones, or use kubernetes.io/hostname",
          pending == service.spec().replicas());
    }
    return new Misfit(
        path(service) + ".replicas",
        pending
            + " of "
            + service.spec().replicas()
            + " pods fit on none of the "
            + run.nodes().size()
            + " hosts with "
            + hosts
            + ", given the other pods and the spreading rules; raise system.nodes",
        pending == service.spec().replicas());
  }

  /** Returns a suffix for the message about an amount that is more likely to be millicores. */
  static String millicoresHint(Cpu cpu) {
    return cpu.millicores() >= 50_000 && cpu.millicores() % 1000 == 0
        ? "; did you mean " + cpu + "m?"
        : "";
  }

  private long zones() {
    return run.nodes().stream()
        .map(run.placement()::locality)
        .map(PodPlacer::zoneOf)
        .distinct()
        .count();
  }

  private static void addSpreadingOverOneZone(ServicePlan service, List<Misfit> misfits) {
    PodSpec pod = service.spec().pod();
    String advice = "; set network.zones, or use kubernetes.io/hostname";
    if (pod.podAntiAffinity().equals(Optional.of(TopologyKey.ZONE))) {
      misfits.add(
          new Misfit(
              path(service) + ".podAntiAffinity",
              "all hosts are in one zone, so no second pod can run, not even in a rollout" + advice,
              false));
    }
    if (pod.topologySpreadConstraints().stream()
        .anyMatch(each -> each.topologyKey() == TopologyKey.ZONE)) {
      misfits.add(
          new Misfit(
              path(service) + ".topologySpreadConstraints",
              "all hosts are in one zone, so spreading over zones has no effect" + advice,
              false));
    }
  }

  /** Kubernetes reads {@code 512} as bytes and {@code 512m} as thousandths of a byte. */
  private static void addBytesOfMemory(ServicePlan service, List<Misfit> misfits) {
    long bytes = service.spec().pod().resources().memoryRequest();
    if (bytes > 0 && bytes < 100_000) {
      misfits.add(
          new Misfit(
              path(service) + ".resources",
              "a pod requests only " + bytes + " B of memory; write mebibytes as in 512Mi",
              false));
    }
  }

  /**
   * Under {@code resources}, {@code 5m} means millicores, so users write it for an endpoint too.
   */
  private static void addMinutesOfCpu(ServicePlan service, List<Misfit> misfits) {
    service
        .spec()
        .endpoints()
        .forEach((name, endpoint) -> {
          if (endpoint.cpu() instanceof Distribution.Constant(Duration time)
              && time.toSeconds() >= 60
              && time.toSecondsPart() == 0) {
            misfits.add(
                new Misfit(
                    path(service) + ".endpoints." + name + ".cpu",
                    "each request takes "
                        + time.toMinutes()
                        + " minutes of CPU time; m means minutes here, and ms milliseconds",
                    false));
          }
        });
  }

  private static void addReplicasOutsideAutoscaler(ServicePlan service, List<Misfit> misfits) {
    int replicas = service.spec().replicas();
    service
        .spec()
        .autoscaler()
        .filter(scaler ->
            replicas > 0 && (replicas < scaler.lowestReplicas() || replicas > scaler.maxReplicas()))
        .ifPresent(scaler ->
            misfits.add(
                new Misfit(
                    path(service) + ".replicas",
                    replicas
                        + " is only the starting count; the autoscaler then keeps "
                        + scaler.lowestReplicas()
                        + " to "
                        + scaler.maxReplicas()
                        + " pods",
                    false)));
  }

  private void addMissingPods(ServicePlan service, List<Misfit> misfits) {
    int replicas = service.spec().replicas();
    if (service.spec().autoscaler().isPresent()
        || InactiveSettingsFinder.effects(run)
            .anyMatch(effect -> mayReplacePods(effect, service))) {
      return;
    }
    InactiveSettingsFinder.effects(run)
        .flatMap(effect -> effect.named().stream())
        .distinct()
        .filter(node -> PodNames.serviceOf(node.toString()).equals(Optional.of(service.name())))
        .filter(pod ->
            IntStream.rangeClosed(1, replicas)
                .noneMatch(number -> PodNames.of(service.id(), number).equals(pod)))
        .forEach(pod ->
            misfits.add(
                new Misfit(
                    path(service) + ".replicas",
                    "a fault names "
                        + pod
                        + ", but the service has "
                        + (replicas == 1 ? "1 pod" : replicas + " pods")
                        + " and nothing creates another",
                    false)));
  }

  /** A fault on pods only restarts their containers, whereas one on hosts can get them evicted. */
  private boolean mayReplacePods(Effect effect, ServicePlan service) {
    if (effect instanceof Effect.Rollout rollout) {
      return rollout.service().equals(service.id());
    }
    return effect.named().isEmpty() || !effect.named().stream().allMatch(this::isServiceOrPod);
  }

  private boolean isServiceOrPod(NodeId node) {
    Set<String> services = plan.config().services().keySet();
    return services.contains(node.toString())
        || PodNames.serviceOf(node.toString()).filter(services::contains).isPresent();
  }

  private boolean isRolledOutNeverReady(ServicePlan service) {
    return InactiveSettingsFinder.effects(run)
        .anyMatch(effect ->
            effect instanceof Effect.Rollout(NodeId target, Release release)
                && target.equals(service.id())
                && release.neverReady());
  }

  private static void addShortWindows(MonitoringSpec monitoring, List<Misfit> misfits) {
    Duration twoScrapes = monitoring.scrapeInterval().multipliedBy(2);
    String problem =
        "a window shorter than two scrape intervals, "
            + Durations.format(twoScrapes)
            + ", often has fewer than two samples and so no value";
    monitoring
        .alerts()
        .forEach((name, rule) -> {
          if (rule.metric().isOfRequests() && rule.window().compareTo(twoScrapes) < 0) {
            misfits.add(new Misfit("monitoring.alerts." + name + ".window", problem, false));
          }
        });
    if (monitoring.slo().isPresent() && twoScrapes.compareTo(Duration.ofMinutes(5)) > 0) {
      misfits.add(new Misfit("monitoring.slo", problem, false));
    }
  }

  private static String path(ServicePlan service) {
    return "services." + service.name();
  }
}
