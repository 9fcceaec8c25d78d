package dev.faultline.simulation;

import dev.faultline.check.Validation;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricCollectorGroup;
import dev.faultline.metrics.HistoryMetricCollector;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.StalenessCollector;
import dev.faultline.service.Service;
import dev.faultline.values.Sections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the collectors of a system, of the sections of its scenario, and of its service. */
public final class MetricCollectorLookup {
  private MetricCollectorLookup() {}

  static boolean isMetered(Deployment<?> system) {
    return system.capability(MetricCollector.Provider.class).isPresent();
  }

  /**
   * Returns new collectors of the system's figures, and of those that scenario sections add. With
   * an upgrade, the system's are those of the first version.
   *
   * @param gates some collectors run only if one of these needs them
   */
  public static List<MetricCollector> of(
      Deployment<?> system,
      Sections sections,
      long warmUpNanos,
      long durationNanos,
      List<Validation> gates) {
    List<MetricCollector> all = new ArrayList<>(ofSystem(system, warmUpNanos, durationNanos));
    sections
        .all(MetricCollector.Provider.class)
        .forEach(provider -> all.addAll(provider.collectors(warmUpNanos, durationNanos)));
    if (gates.stream().anyMatch(WritesLost.class::isInstance)
        && all.stream().noneMatch(LostWritesMetricCollector.class::isInstance)) {
      system
          .capability(LostWritesMetricCollector.OnDemand.class)
          .ifPresent(provider -> all.add(provider.lostWritesMeter()));
    }
    return all;
  }

  /** Validates them under the guard, so that a conflict among them is the protocol's fault. */
  private static List<MetricCollector> ofSystem(
      Deployment<?> system, long warmUpNanos, long durationNanos) {
    return GuardedDeployment.call(
        system,
        MetricCollector.Provider.class,
        "collectors",
        provider -> validated(provider.collectors(warmUpNanos, durationNanos)),
        List.of());
  }

  private static List<MetricCollector> validated(List<MetricCollector> collectors) {
    List<String> counters =
        collectors.stream()
            .filter(LostWritesMetricCollector.class::isInstance)
            .map(each -> each.getClass().getName())
            .toList();
    if (counters.size() > 1) {
      throw new IllegalStateException(
          "a system must have at most one LostWritesMetricCollector, got " + counters);
    }
    return new MetricCollectorGroup(collectors).collectors();
  }

  /** Returns new collectors of how far the responses of a service are from linearizable ones. */
  static Stream<MetricCollector> ofService(Service service, long warmUpNanos, long durationNanos) {
    return Stream.of(new StalenessCollector(service, warmUpNanos, durationNanos));
  }

  /** Returns new collectors of the figures that a service defines itself. */
  static Stream<MetricCollector> definedBy(Service service, long warmUpNanos, long durationNanos) {
    return service instanceof MetricCollector.Provider provider
        ? provider.collectors(warmUpNanos, durationNanos).stream()
        : Stream.empty();
  }

  /** Returns whether a check reads the history, or limits a metric of a collector that does. */
  public static boolean needsHistory(Validation check, List<MetricCollector> collectors) {
    return check.readsHistory()
        || collectors.stream()
            .anyMatch(
                each -> each instanceof HistoryMetricCollector && isGated(each, List.of(check)));
  }

  /** Returns whether a gate limits one of the metrics of a collector. */
  static boolean isGated(MetricCollector collector, List<Validation> gates) {
    return gates.stream()
        .anyMatch(check ->
            check instanceof MetricThreshold gate
                && collector.metrics().stream()
                    .map(Metric::name)
                    .anyMatch(gate.metricName()::equals));
  }

  /** Returns the metrics that gates can limit in a run of a system with clients of a service. */
  public static List<Metric> declared(
      Deployment<?> system, Sections sections, Optional<Service> service, long durationNanos) {
    return Stream.concat(
            of(system, sections, 0, durationNanos, List.of()).stream(),
            service.stream()
                .flatMap(used ->
                    Stream.concat(
                        definedBy(used, 0, durationNanos), ofService(used, 0, durationNanos))))
        .flatMap(collector -> collector.metrics().stream())
        .toList();
  }
}
