package dev.faultline.figures;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Measurements that are computed on first use, since most runs of a campaign never read them. */
public final class LazyMeasurements {
  private final List<Part> parts;
  private final Optional<Metric> lostWrites;
  private final Optional<Metric> duplicateWrites;
  private final Optional<String> writeNoun;
  private @Nullable Measurements all;

  /** A collector until it has measured, and from then on only its measurements. */
  private static final class Part {
    private final long end;
    private @Nullable MetricCollector collector;
    private Measurements measurements = Measurements.NONE;

    Part(MetricCollector collector, long end) {
      this.collector = collector;
      this.end = end;
    }

    Measurements get() {
      if (collector != null) {
        measurements = collector.measure(end);
        collector = null;
      }
      return measurements;
    }
  }

  /** Returns the measurements of a run that ended at this time; empty if it has no collectors. */
  public static Optional<LazyMeasurements> of(List<MetricCollector> collectors, long end) {
    return collectors.isEmpty()
        ? Optional.empty()
        : Optional.of(new LazyMeasurements(collectors, end));
  }

  private LazyMeasurements(List<MetricCollector> collectors, long end) {
    this.parts = collectors.stream().map(collector -> new Part(collector, end)).toList();
    Optional<LostWritesMetricCollector> losses =
        collectors.stream()
            .flatMap(each -> LostWritesMetricCollector.in(each).stream())
            .findFirst();
    this.lostWrites = losses.map(LostWritesMetricCollector::lostWrites);
    this.duplicateWrites = losses.flatMap(LostWritesMetricCollector::duplicateWrites);
    this.writeNoun = losses.map(LostWritesMetricCollector::writeNoun);
  }

  /** Returns the figure that counts lost acknowledged writes, if the system has one. */
  public Optional<Metric> lostWrites() {
    return lostWrites;
  }

  /** Returns the figure that counts writes which took effect twice, if the system has one. */
  public Optional<Metric> duplicateWrites() {
    return duplicateWrites;
  }

  /** Returns what {@link #lostWrites} counts, such as "block". */
  public Optional<String> writeNoun() {
    return writeNoun;
  }

  /** Returns the measurements. Like the rest of a run, the first call is not thread-safe. */
  public Measurements get() {
    if (all == null) {
      all = Measurements.combined(parts.stream().map(Part::get).toList());
    }
    return all;
  }

  /** Returns the value of a metric, and leaves the collectors after its own unmeasured. */
  public Optional<MetricValue> value(String name) {
    return parts.stream().flatMap(part -> part.get().value(name).stream()).findFirst();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LazyMeasurements lazy && get().equals(lazy.get());
  }

  @Override
  public int hashCode() {
    return get().hashCode();
  }

  @Override
  public String toString() {
    return get().toString();
  }
}
