package dev.faultline.execution;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.metrics.ImpactThreshold.TimeToDetect;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.MetricCollectorLookup;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns of gates on a figure that the system does not report, which can only be undecided. */
public final class UnreportedMetricWarnings {
  private UnreportedMetricWarnings() {}

  public static List<Diagnostic> of(Scenario scenario, Deployment<?> system, Protocols protocols) {
    return scenario.thresholds().stream()
        .flatMap(gate -> warning(gate, scenario, system, protocols).stream())
        .distinct()
        .toList();
  }

  private static Optional<Diagnostic> warning(
      Validation gate, Scenario scenario, Deployment<?> system, Protocols protocols) {
    String protocol = scenario.system().protocol();
    if (gate instanceof WritesLost && !countsLostWrites(system, scenario)) {
      Stream<String> models =
          AvailableChecks.of(protocol, system, protocols.service(scenario)).guaranteed().stream()
              .map(ConsistencyModel::key);
      return Optional.of(
          CommonDiagnostics.CHECK_NO_EFFECT
              .of("'writesLost' will be undecided: " + protocol + " does not count lost writes")
              .withRemedy(
                  "use checks: "
                      + Stream.concat(models, Stream.of(protocol)).toList()
                      + " for what it guarantees, or requestsLost for failed requests"));
    }
    if (gate instanceof TimeToDetect && !system.detectsFailures() && !hasSuspicions(system)) {
      return Optional.of(
          CommonDiagnostics.CHECK_NO_EFFECT
              .of(
                  "'timeToDetect' will be undecided: "
                      + protocol
                      + " declares no failure detection with these settings")
              .withRemedy("use timeToRecover"));
    }
    return Optional.empty();
  }

  private static boolean countsLostWrites(Deployment<?> system, Scenario scenario) {
    return system.lostWrites().isPresent()
        || MetricCollectorLookup.of(
                system,
                scenario.extensions(),
                0,
                scenario.duration().toNanos(),
                scenario.thresholds())
            .stream()
            .anyMatch(LostWritesMetricCollector.class::isInstance);
  }

  /** Finds elections and suspicions, as of an embedded log, in the families of checked facts. */
  private static boolean hasSuspicions(Deployment<?> system) {
    return system.invariants().stream()
        .flatMap(invariant -> invariant.observes().stream())
        .flatMap(fact -> Stream.<Class<?>>concat(Stream.of(fact), Stream.of(fact.getInterfaces())))
        .filter(Fact.class::isAssignableFrom)
        .distinct()
        .anyMatch(UnreportedMetricWarnings::includesSuspicion);
  }

  private static boolean includesSuspicion(Class<?> family) {
    return Candidacy.class.isAssignableFrom(family)
        || Detection.class.isAssignableFrom(family)
        || (family.isSealed()
            && Stream.of(family.getPermittedSubclasses())
                .anyMatch(UnreportedMetricWarnings::includesSuspicion));
  }
}
