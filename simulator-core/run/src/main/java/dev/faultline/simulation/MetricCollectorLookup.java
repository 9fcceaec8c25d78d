package dev.faultline.simulation;

import dev.faultline.check.Validation;
import dev.faultline.figures.CompositeMetricCollector;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Operation;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.metrics.StalenessCollector;
import dev.faultline.metrics.StalenessGate;
import dev.faultline.service.Service;
import dev.faultline.values.Extensions;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the meters of a system behind the wrappers of its deployment. */
public final class MetricCollectorLookup {
  private MetricCollectorLookup() {}

  public static boolean isMetered(Deployment<?> system) {
    return system.capability(MetricCollector.Provider.class).isPresent();
  }

  /**
   * Returns a new meter of the system's figures, and of those that scenario sections add. With an
   * upgrade, the system's are those of the first version.
   */
  public static Optional<MetricCollector> of(
      Deployment<?> system, Extensions sections, long warmUpNanos, long durationNanos) {
    return of(system, sections, warmUpNanos, durationNanos, List.of());
  }

  /** Like {@link #of}, and includes the meters that run only if one of these gates needs them. */
  public static Optional<MetricCollector> of(
      Deployment<?> system,
      Extensions sections,
      long warmUpNanos,
      long durationNanos,
      List<Validation> gates) {
    Stream<MetricCollector> always =
        Stream.concat(
            ofSystem(system, warmUpNanos, durationNanos).stream(),
            sections.all(MetricCollector.Provider.class).stream()
                .flatMap(provider -> provider.collectors(warmUpNanos, durationNanos).stream()));
    Stream<MetricCollector> onDemand =
        system.capability(LostWritesMetricCollector.OnDemand.class).stream()
            .filter(provider -> gates.stream().anyMatch(WritesLost.class::isInstance))
            .map(LostWritesMetricCollector.OnDemand::lostWritesMeter);
    List<MetricCollector> meters = Stream.concat(always, onDemand).toList();
    return meters.isEmpty() ? Optional.empty() : Optional.of(new CompositeMetricCollector(meters));
  }

  /** Combines them under the guard, so that two metrics of one name are the protocol's fault. */
  private static List<MetricCollector> ofSystem(
      Deployment<?> system, long warmUpNanos, long durationNanos) {
    return GuardedDeployment.call(
        system,
        MetricCollector.Provider.class,
        "collectors",
        provider ->
            new CompositeMetricCollector(provider.collectors(warmUpNanos, durationNanos)).meters(),
        List.of());
  }

  /**
   * Returns the collector that reads the history of a finished run. The reads of a linearizable
   * system are not stale, so they are measured only for a gate.
   */
  static Optional<MetricCollector> ofHistory(
      Deployment<?> system,
      String service,
      List<Operation> history,
      Period period,
      List<Validation> gates) {
    if (gates.stream().noneMatch(StalenessGate::is)
        && GuaranteedConsistencyModels.of(system, service).isLinearizable()) {
      return Optional.empty();
    }
    return Optional.of(
        new StalenessCollector(
            GuardedDeployment.service(service, system), history, period.from(), period.until()));
  }

  /** Returns the metrics that gates can limit in a run of a system with clients of a service. */
  public static List<Metric> declared(
      Deployment<?> system, Extensions sections, Optional<Service> service, long durationNanos) {
    return Stream.concat(
            of(system, sections, 0, durationNanos).stream(),
            service.map(used -> new StalenessCollector(used, List.of(), 0, durationNanos)).stream())
        .flatMap(collector -> collector.metrics().stream())
        .toList();
  }
}
