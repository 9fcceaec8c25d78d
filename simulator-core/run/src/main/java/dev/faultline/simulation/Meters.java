package dev.faultline.simulation;

import dev.faultline.check.Validation;
import dev.faultline.figures.CombinedMeter;
import dev.faultline.figures.LostWritesMeter;
import dev.faultline.figures.MetricCollector;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.values.Extensions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the meters of a system behind the wrappers of its deployment. */
public final class Meters {
  private Meters() {}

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
        system.capability(LostWritesMeter.OnDemand.class).stream()
            .filter(provider -> gates.stream().anyMatch(WritesLost.class::isInstance))
            .map(LostWritesMeter.OnDemand::lostWritesMeter);
    List<MetricCollector> meters = Stream.concat(always, onDemand).toList();
    return meters.isEmpty() ? Optional.empty() : Optional.of(new CombinedMeter(meters));
  }

  /** Combines them under the guard, so that two metrics of one name are the protocol's fault. */
  private static List<MetricCollector> ofSystem(
      Deployment<?> system, long warmUpNanos, long durationNanos) {
    return GuardedDeployment.call(
        system,
        MetricCollector.Provider.class,
        "collectors",
        provider -> new CombinedMeter(provider.collectors(warmUpNanos, durationNanos)).meters(),
        List.of());
  }
}
