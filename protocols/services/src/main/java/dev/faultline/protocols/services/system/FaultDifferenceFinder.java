package dev.faultline.protocols.services.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.order.Release;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.config.Probe;
import dev.faultline.protocols.services.config.StatefulSetSpec;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.precheck.FaultTargetMatcher;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Warns of faults that cost more in Kubernetes than in the model. */
record FaultDifferenceFinder(ResolvedCallGraph plan, RunSettings run) {

  List<Diagnostic> all() {
    return Stream.concat(
            Stream.of(gracefulShutdown(), failedZone(), cachedImages()),
            plan.services().stream().map(this::forcedRollback))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Diagnostic> gracefulShutdown() {
    return PlannedFaults.of(run)
        .effects()
        .filter(effect -> effect instanceof Effect.Stop && hitsHost(effect))
        .findFirst()
        .map(any ->
            ServicesDiagnostics.NODE_SHUTDOWN
                .of(
                    "stop terminates a host's pods gracefully; Kubernetes does that only with the kubelet's shutdownGracePeriod, which is 0 by default")
                .withRemedy("without it, use crash"));
  }

  /** The wait is the real autoscaler's {@code max-node-provision-time}. */
  private Optional<Diagnostic> failedZone() {
    return plan.config()
        .cluster()
        .autoscaler()
        .filter(any -> PlannedFaults.of(run).stream().anyMatch(this::takesZoneDown))
        .map(any ->
            ServicesDiagnostics.AUTOSCALER_ZONE.of(
                "the autoscaler never requests a host of a zone that is down; that of Kubernetes may, and then waits 15 minutes before it tries another zone"));
  }

  private boolean takesZoneDown(PlannedFault fault) {
    Effect effect = fault.effect();
    if (!(effect instanceof Effect.Crash
        || effect instanceof Effect.Stop
        || effect instanceof Effect.Partition)) {
      return false;
    }
    List<NodeId> named = effect.named();
    List<List<NodeId>> downTogether =
        fault.rollingRestart().map(rolling -> rolling.batches(named)).orElse(List.of(named));
    return downTogether.stream().anyMatch(this::coversZone);
  }

  private boolean coversZone(List<NodeId> nodes) {
    Set<NodeId> hit = new HashSet<>(nodes);
    return run.placement().sites().stream()
        .anyMatch(site -> !site.servers().isEmpty() && hit.containsAll(site.servers()));
  }

  private Optional<Diagnostic> cachedImages() {
    if (!isDown(ControlPlaneNodeIds.REGISTRY)) {
      return Optional.empty();
    }
    boolean movesPods =
        PlannedFaults.of(run)
            .effects()
            .anyMatch(effect ->
                effect.kind() == FaultKind.DRAIN || (effect.keepsDown() && hitsHost(effect)));
    return plan.services().stream()
        .filter(service -> movesPods || service.spec().autoscaler().isPresent())
        .filter(service -> service.spec().pod().imagePullPolicy() != PodSpec.ImagePullPolicy.ALWAYS)
        .findFirst()
        .map(service ->
            ServicesDiagnostics.CACHED_IMAGES
                .of(
                    "every initial host has the image of "
                        + service.name()
                        + "; while the registry is down, a real host that never ran it cannot start it")
                .withRemedy("to see the cost, set imagePullPolicy: Always"));
  }

  /** See "Forced rollback" in Kubernetes' documentation of StatefulSets. */
  private Optional<Diagnostic> forcedRollback(ResolvedService service) {
    boolean isOrdered =
        service
            .spec()
            .statefulSet()
            .filter(set ->
                set.podManagementPolicy() == StatefulSetSpec.PodManagementPolicy.ORDERED_READY)
            .isPresent();
    Optional<Probe> probe = service.spec().pod().readinessProbe();
    Predicate<Release> mayBeUnready =
        release ->
            release.crashAfter().isPresent()
                || (release.neverReady() && probe.isPresent())
                || (!release.defects().isEmpty() && probe.flatMap(Probe::endpoint).isPresent());
    return Optional.of(service.name())
        .filter(any -> isOrdered && ConfigMismatchFinder.isRolledOut(run, service, mayBeUnready))
        .map(name ->
            ServicesDiagnostics.STATEFUL_SET_ROLLBACK
                .of(
                    "a rollback deletes the unready pods of "
                        + name
                        + " at once; with OrderedReady, Kubernetes waits until somebody deletes them")
                .withSubject(name)
                .withRemedy("add that time to the recovery"));
  }

  private boolean isDown(NodeId node) {
    return PlannedFaults.of(run)
        .effects()
        .anyMatch(effect -> effect.keepsDown() && effect.named().contains(node));
  }

  private boolean hitsHost(Effect effect) {
    return effect
        .aim()
        .filter(FaultTargetMatcher.of(run, ServicesProtocol.HOSTS)::mayBeHitBy)
        .isPresent();
  }
}
