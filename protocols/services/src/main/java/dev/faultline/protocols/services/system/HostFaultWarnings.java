package dev.faultline.protocols.services.system;

import dev.faultline.fault.Effect;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Warns of faults on hosts that do something else than a user of Kubernetes may expect. */
record HostFaultWarnings(ResolvedCallGraph plan, RunSettings run, InitialClusterState initial) {

  List<Misfit> all() {
    return PlannedFaults.of(run).stream()
        .flatMap(fault ->
            Stream.of(
                gracefulShutdown(fault.effect()), absentHosts(fault.effect()), failedZone(fault)))
        .flatMap(Optional::stream)
        .distinct()
        .map(problem -> new Misfit("cluster", problem, false))
        .toList();
  }

  private List<NodeId> hosts(Effect effect) {
    return effect.named().stream().filter(run.nodes()::contains).toList();
  }

  private Optional<String> gracefulShutdown(Effect effect) {
    return Optional.of(
            "stop terminates a host's pods gracefully; Kubernetes does that only with the kubelet's shutdownGracePeriod, which is 0 by default. Without it, use crash")
        .filter(any -> effect instanceof Effect.Stop && !hosts(effect).isEmpty());
  }

  private Optional<String> absentHosts(Effect effect) {
    List<NodeId> hosts = hosts(effect);
    return hosts.isEmpty() || hosts.stream().anyMatch(initial::hasHost)
        ? Optional.empty()
        : Optional.of(
            "a fault hits "
                + hosts.getFirst()
                + ", which has no pods until the autoscaler adds it; raise cluster.autoscaler.minNodes to start with more hosts");
  }

  /** The wait is the real autoscaler's {@code max-node-provision-time}. */
  private Optional<String> failedZone(PlannedFault fault) {
    Effect effect = fault.effect();
    if (plan.config().cluster().autoscaler().isEmpty()
        || !(effect instanceof Effect.Crash
            || effect instanceof Effect.Stop
            || effect instanceof Effect.Partition)) {
      return Optional.empty();
    }
    List<NodeId> named = effect.named();
    List<List<NodeId>> downTogether =
        fault.rollingRestart().map(rolling -> rolling.batches(named)).orElse(List.of(named));
    return Optional.of(
            "the autoscaler never requests a host of a zone that is down; the real one may, and then waits 15 minutes before it tries another zone")
        .filter(any -> downTogether.stream().anyMatch(this::coversZone));
  }

  private boolean coversZone(List<NodeId> nodes) {
    Set<NodeId> hit = new HashSet<>(nodes);
    return run.placement().sites().stream()
        .anyMatch(site -> !site.servers().isEmpty() && hit.containsAll(site.servers()));
  }
}
