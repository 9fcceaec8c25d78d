package dev.faultline.protocols.services.system;

import dev.faultline.callgraph.PodNames;
import dev.faultline.fault.Effect;
import dev.faultline.fault.EffectKind;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns of faults on the control plane, the registry or the monitor whose real cost differs. */
record ControlPlaneFaultWarnings(ResolvedCallGraph plan, RunSettings run) {

  List<Misfit> all() {
    return Stream.of(cachedImages(), delayedFailover(), lostSamples())
        .flatMap(Optional::stream)
        .map(problem -> new Misfit("cluster", problem, false))
        .toList();
  }

  private Optional<String> cachedImages() {
    if (!isDown(ControlPlaneNodeIds.REGISTRY)) {
      return Optional.empty();
    }
    boolean movesPods =
        PlannedFaults.of(run)
            .effects()
            .anyMatch(
                effect -> EffectKind.of(effect.kind()) == EffectKind.DRAIN || stopsHost(effect));
    return plan.services().stream()
        .filter(service -> movesPods || service.spec().autoscaler().isPresent())
        .filter(service -> service.spec().pod().imagePullPolicy() != PodSpec.ImagePullPolicy.ALWAYS)
        .findFirst()
        .map(service ->
            "every initial host has the image of "
                + service.name()
                + "; while the registry is down, a real host that never ran it cannot start it, as with imagePullPolicy: Always");
  }

  private Optional<String> delayedFailover() {
    if (!isDown(ControlPlaneNodeIds.API_SERVER)
        && !isDown(ControlPlaneNodeIds.CONTROLLER_MANAGER)) {
      return Optional.empty();
    }
    return plan.services().stream()
        .filter(service -> service.spec().database().isPresent() && service.spec().replicas() > 1)
        .filter(service ->
            PlannedFaults.of(run)
                .effects()
                .anyMatch(effect -> stopsHost(effect) || hits(effect, service.name())))
        .findFirst()
        .map(service ->
            service.name()
                + " cannot fail over while the control plane is down; a database outside the cluster can, and recovers sooner");
  }

  private Optional<String> lostSamples() {
    return Optional.of(
            "a restarted monitor has lost its samples and the state of its alerts; Prometheus with a volume keeps them, and can page sooner")
        .filter(any -> isDown(ControlPlaneNodeIds.MONITORING));
  }

  private boolean isDown(NodeId node) {
    return PlannedFaults.of(run)
        .effects()
        .anyMatch(effect -> effect.keepsDown() && effect.named().contains(node));
  }

  private boolean stopsHost(Effect effect) {
    return effect.keepsDown() && effect.named().stream().anyMatch(run.nodes()::contains);
  }

  private static boolean hits(Effect effect, String service) {
    return effect.named().stream()
        .map(node -> PodNames.serviceOf(node.name()).orElse(node.name()))
        .anyMatch(service::equals);
  }
}
