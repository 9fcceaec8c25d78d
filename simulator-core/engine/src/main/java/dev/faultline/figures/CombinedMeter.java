package dev.faultline.figures;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All meters of a system as one. */
public record CombinedMeter(List<MetricCollector> meters) implements MetricCollector {
  public CombinedMeter {
    meters = List.copyOf(meters);
    List<String> keys =
        meters.stream().flatMap(meter -> meter.metrics().stream()).map(Metric::name).toList();
    if (keys.stream().distinct().count() < keys.size()) {
      throw new IllegalStateException("two figures have the same key: " + keys);
    }
  }

  /** Returns the part of a run's collector that has this type, if any. */
  public static <T> Optional<T> find(MetricCollector collector, Class<T> type) {
    List<MetricCollector> parts =
        collector instanceof CombinedMeter all ? all.meters() : List.of(collector);
    return parts.stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  @Override
  public List<Metric> metrics() {
    return meters.stream().flatMap(meter -> meter.metrics().stream()).toList();
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    for (int i = 0; i < meters.size(); i++) {
      meters.get(i).on(fact, node, time);
    }
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    for (int i = 0; i < meters.size(); i++) {
      meters.get(i).onOperation(scheduled, ended, succeeded);
    }
  }

  @Override
  public boolean replacesServerLoad() {
    return meters.stream().anyMatch(MetricCollector::replacesServerLoad);
  }

  @Override
  public Measurements measure(long end) {
    return Measurements.combined(meters.stream().map(meter -> measure(meter, end)).toList());
  }

  /**
   * The run has its verdict by now, so a collector that throws can only leave its gates undecided.
   */
  private static Measurements measure(MetricCollector meter, long end) {
    try {
      return meter.measure(end);
    } catch (RuntimeException thrown) {
      String reason =
          meter.getClass().getName()
              + ".measure() threw "
              + thrown
              + Stream.of(thrown.getStackTrace()).findFirst().map(at -> " at " + at).orElse("");
      List<MetricValue> values =
          meter.metrics().stream().map(metric -> metric.unmeasured(reason)).toList();
      return new Measurements(values, List.of(), values.isEmpty() ? List.of(reason) : List.of());
    }
  }
}
