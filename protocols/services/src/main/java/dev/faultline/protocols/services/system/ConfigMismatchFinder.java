package dev.faultline.protocols.services.system;

import static dev.faultline.protocols.services.system.SuspiciousValueWarnings.path;

import dev.faultline.fault.Effect;
import dev.faultline.fault.PodNames;
import dev.faultline.order.Release;
import dev.faultline.protocols.services.config.ClusterSpec;
import dev.faultline.protocols.services.config.Cpu;
import dev.faultline.protocols.services.config.Memory;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.config.Resources;
import dev.faultline.protocols.services.config.Slo;
import dev.faultline.protocols.services.config.TopologyKey;
import dev.faultline.protocols.services.control.PodPlacer;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds the settings that do not suit the hosts, the network or the faults of a run. */
record ConfigMismatchFinder(ResolvedCallGraph plan, RunSettings run, InitialClusterState initial) {

  List<ConfigProblem> all() {
    List<ConfigProblem> misfits = new ArrayList<>();
    ClusterState state = new ClusterState(initial.objects());
    long zones = zones();
    for (ResolvedService service : plan.services()) {
      long pending =
          state.pods(service.index()).stream().filter(pod -> pod.host().isEmpty()).count();
      if (pending > 0) {
        misfits.add(unschedulable(service, pending, zones));
      } else if (zones == 1) {
        addSpreadingOverOneZone(service, misfits);
      }
      SuspiciousValueWarnings.addBytesOfMemory(service, misfits);
      if (run.placement().sites().stream().anyMatch(site -> site.name().equals(service.name()))) {
        misfits.add(
            new ConfigProblem(
                path(service),
                "a region, zone or rack has the same name, so a fault target would be ambiguous; rename one of them",
                true));
      }
      SuspiciousValueWarnings.addMinutesOfCpu(service, misfits);
      SuspiciousValueWarnings.addReplicasOutsideAutoscaler(service, misfits);
      addMissingPods(service, misfits);
      if (isRolledOut(run, service, Release::neverReady)
          && service.spec().pod().readinessProbe().isEmpty()) {
        misfits.add(
            new ConfigProblem(
                path(service), "it has no readinessProbe, so neverReady has no effect", false));
      }
    }
    plan.config()
        .monitoring()
        .ifPresent(monitoring -> {
          SuspiciousValueWarnings.addShortWindows(monitoring, misfits);
          SuspiciousValueWarnings.addLowObjective(monitoring, misfits);
          monitoring
              .slo()
              .filter(Slo::isOfClients)
              .ifPresent(slo -> addOtherObjective(slo, misfits));
        });
    misfits.addAll(new EdgeWarnings(plan, run).all());
    addMemoryLimits(misfits);
    plan.config()
        .cluster()
        .autoscaler()
        .filter(scaler -> scaler.minNodes() > run.nodes().size())
        .ifPresent(scaler ->
            misfits.add(
                new ConfigProblem(
                    "cluster.autoscaler.minNodes",
                    "expected at most system.nodes, which is the largest size of the cluster and is "
                        + run.nodes().size(),
                    true)));
    addAbsentHosts(misfits);
    if (run.service().isPresent()) {
      misfits.add(
          new ConfigProblem(
              "services",
              "system.serviceTime delays only the kubelets; to make requests take time, set 'cpu' and 'wait' of their endpoint",
              false));
    }
    if (!run.network().checksums()) {
      misfits.add(
          new ConfigProblem(
              "services",
              "network.checksums must be true, because calls between services use TCP, which has checksums",
              true));
    }
    return misfits;
  }

  /** A limit beside a request gets the warning of a setting without effect instead. */
  private void addMemoryLimits(List<ConfigProblem> misfits) {
    plan.services().stream()
        .filter(service -> {
          Resources resources = service.spec().pod().resources();
          return resources.limits().memory().isPresent() && resources.requests().memory().isEmpty();
        })
        .findFirst()
        .ifPresent(service ->
            misfits.add(
                new ConfigProblem(
                    path(service) + ".resources.limits.memory",
                    "memory use is not simulated, so no pod is killed at its limit, which only counts as its request; the fault kill stands for an OOM kill",
                    false)));
  }

  private ConfigProblem unschedulable(ResolvedService service, long pending, long zones) {
    ClusterSpec cluster = plan.config().cluster();
    Resources resources = service.spec().pod().resources();
    boolean fitsEmptyHost =
        resources.cpuRequest() <= 1000L * cluster.hostCpu()
            && resources.memoryRequest() <= cluster.hostMemory().bytes();
    String hosts =
        "cluster.hostCpu " + cluster.hostCpu() + " and hostMemory " + cluster.hostMemory();
    if (!fitsEmptyHost) {
      return new ConfigProblem(
          path(service) + ".resources",
          "a pod requests cpu "
              + new Cpu(resources.cpuRequest())
              + " and memory "
              + new Memory(resources.memoryRequest())
              + ", which fits no host with "
              + hosts
              + SuspiciousValueWarnings.millicoresHint(new Cpu(resources.cpuRequest())),
          true);
    }
    if (service.spec().pod().podAntiAffinity().equals(Optional.of(TopologyKey.ZONE))
        && service.spec().replicas() > zones) {
      return new ConfigProblem(
          path(service) + ".podAntiAffinity",
          "it allows one pod in each zone, so at most "
              + zones
              + " of "
              + service.spec().replicas()
              + " pods can run; put the hosts in more network.zones, or use kubernetes.io/hostname",
          pending == service.spec().replicas());
    }
    return new ConfigProblem(
        path(service) + ".replicas",
        pending
            + " of "
            + service.spec().replicas()
            + " pods fit on none of the "
            + run.nodes().size()
            + " hosts with "
            + hosts
            + ", given the other pods and the rules for spreading and anti-affinity; raise system.nodes",
        pending == service.spec().replicas());
  }

  private long zones() {
    return run.nodes().stream()
        .map(run.placement()::locality)
        .map(PodPlacer::zoneOf)
        .distinct()
        .count();
  }

  private static void addSpreadingOverOneZone(
      ResolvedService service, List<ConfigProblem> misfits) {
    PodSpec pod = service.spec().pod();
    String advice = "; set network.zones, or use kubernetes.io/hostname";
    if (pod.podAntiAffinity().equals(Optional.of(TopologyKey.ZONE))) {
      misfits.add(
          new ConfigProblem(
              path(service) + ".podAntiAffinity",
              "all hosts are in one zone, so no second pod can run, not even in a rollout" + advice,
              false));
    }
    if (pod.topologySpreadConstraints().stream()
        .anyMatch(each -> each.topologyKey() == TopologyKey.ZONE)) {
      misfits.add(
          new ConfigProblem(
              path(service) + ".topologySpreadConstraints",
              "all hosts are in one zone, so spreading over zones has no effect" + advice,
              false));
    }
  }

  private void addMissingPods(ResolvedService service, List<ConfigProblem> misfits) {
    int replicas = service.spec().replicas();
    if (service.spec().autoscaler().isPresent()
        || PlannedFaults.of(run).effects().anyMatch(effect -> mayReplacePods(effect, service))) {
      return;
    }
    PlannedFaults.of(run)
        .effects()
        .flatMap(effect -> effect.named().stream())
        .distinct()
        .filter(node -> PodNames.serviceOf(node.toString()).equals(Optional.of(service.name())))
        .filter(pod ->
            IntStream.rangeClosed(1, replicas)
                .noneMatch(number -> PodNames.of(service.id(), number).equals(pod)))
        .forEach(pod ->
            misfits.add(
                new ConfigProblem(
                    path(service) + ".replicas",
                    "a fault names "
                        + pod
                        + ", but the service has "
                        + NumberFormats.count(replicas, "pod")
                        + " and nothing creates another",
                    false)));
  }

  /** A fault on pods only restarts their containers, whereas one on hosts can get them evicted. */
  private boolean mayReplacePods(Effect effect, ResolvedService service) {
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

  private void addAbsentHosts(List<ConfigProblem> misfits) {
    PlannedFaults.of(run)
        .effects()
        .map(effect -> effect.named().stream().filter(run.nodes()::contains).toList())
        .filter(hosts -> !hosts.isEmpty() && hosts.stream().noneMatch(initial::hasHost))
        .map(List::getFirst)
        .distinct()
        .forEach(host ->
            misfits.add(
                new ConfigProblem(
                    "cluster",
                    "a fault hits "
                        + host
                        + ", which has no pods until the autoscaler adds it; raise cluster.autoscaler.minNodes to start with more hosts",
                    false)));
  }

  static boolean isRolledOut(RunSettings run, ResolvedService service, Predicate<Release> isMatch) {
    return PlannedFaults.of(run)
        .effects()
        .anyMatch(effect ->
            effect instanceof Effect.Rollout(NodeId target, Release release)
                && target.equals(service.id())
                && isMatch.test(release));
  }

  /** Warns if the alerts and the error budget follow different objectives. */
  private void addOtherObjective(Slo alerts, List<ConfigProblem> misfits) {
    ServiceLevelObjective budget = ServiceLevelObjective.of(run.extensions(), Optional.empty());
    budget
        .availability()
        .filter(stated -> !stated.equals(alerts.objective()))
        .map(stated ->
            "the alerts use "
                + alerts.objective()
                + ", but the error budget uses slo.availability, "
                + stated)
        .ifPresent(problem -> misfits.add(new ConfigProblem("monitoring.slo", problem, false)));
    if (alerts.latency().isPresent() && !alerts.latency().equals(budget.latency())) {
      misfits.add(
          new ConfigProblem(
              "monitoring.slo.latency",
              "only the alerts use it; set slo.latency to the same value for the error budget",
              false));
    }
  }
}
