package dev.faultline.figures;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All meters of a system as one. */
public final class CompositeMetricCollector implements MetricCollector {
  private static final String BUILT_IN_PROTOCOLS = "dev.faultline.protocols.";

  private final List<MetricCollector> meters;

  /** The first exception of {@link #onOperation} in each meter, by its index. */
  private final Map<Integer, String> failures = new TreeMap<>();

  public CompositeMetricCollector(List<MetricCollector> meters) {
    this.meters = List.copyOf(meters);
    List<String> keys =
        meters.stream().flatMap(meter -> meter.metrics().stream()).map(Metric::name).toList();
    if (keys.stream().distinct().count() < keys.size()) {
      throw new IllegalStateException("two figures have the same key: " + keys);
    }
  }

  public List<MetricCollector> meters() {
    return meters;
  }

  /** Returns the part of a run's collector that has this type, if any. */
  public static <T> Optional<T> find(MetricCollector collector, Class<T> type) {
    List<MetricCollector> parts =
        collector instanceof CompositeMetricCollector all ? all.meters() : List.of(collector);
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
      try {
        meters.get(i).onOperation(scheduled, ended, succeeded);
      } catch (RuntimeException thrown) {
        rethrowIfBuiltIn(meters.get(i), thrown);
        failures.putIfAbsent(i, describe(meters.get(i), "onOperation", thrown));
      }
    }
  }

  @Override
  public boolean replacesServerLoad() {
    return meters.stream().anyMatch(MetricCollector::replacesServerLoad);
  }

  @Override
  public Measurements measure(long end) {
    return Measurements.combined(
        IntStream.range(0, meters.size()).mapToObj(i -> measure(i, end)).toList());
  }

  /**
   * The run has its verdict by now, so a user's collector that throws can only leave its gates
   * undecided.
   */
  private Measurements measure(int index, long end) {
    MetricCollector meter = meters.get(index);
    String failure = failures.get(index);
    if (failure != null) {
      return unmeasured(meter, failure);
    }
    try {
      return Objects.requireNonNull(meter.measure(end), "it must not return null");
    } catch (RuntimeException thrown) {
      rethrowIfBuiltIn(meter, thrown);
      return unmeasured(meter, describe(meter, "measure", thrown));
    }
  }

  /** A bug in one of our own collectors is an internal error, whether or not a gate reads it. */
  private static void rethrowIfBuiltIn(MetricCollector meter, RuntimeException thrown) {
    if (meter.getClass().getName().startsWith(BUILT_IN_PROTOCOLS)) {
      throw thrown;
    }
  }

  private static String describe(MetricCollector meter, String method, RuntimeException thrown) {
    String place = Stream.of(thrown.getStackTrace()).findFirst().map(at -> " at " + at).orElse("");
    return meter.getClass().getName() + "." + method + "() threw " + thrown + place;
  }

  private static Measurements unmeasured(MetricCollector meter, String reason) {
    List<MetricValue> values =
        meter.metrics().stream().map(metric -> metric.unmeasured(reason)).toList();
    return new Measurements(values, List.of(), values.isEmpty() ? List.of(reason) : List.of());
  }
}
