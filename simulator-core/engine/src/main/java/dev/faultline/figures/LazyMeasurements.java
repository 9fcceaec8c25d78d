package dev.faultline.figures;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Measurements that are computed on first use, since most runs of a campaign never read them. */
public final class LazyMeasurements {
  private final List<Part> parts;
  private final Optional<WriteMetrics> writes;
  private @Nullable Measurements all;
  private UnaryOperator<String> redaction = UnaryOperator.identity();

  /** Never iterated. */
  private final Map<Class<?>, Analysis> analyses = new HashMap<>();

  /**
   * The metrics that the gates {@code writesLost} and {@code executedTwice} limit.
   *
   * @param noun what {@code lost} counts, such as "block"
   */
  public record WriteMetrics(Metric lost, Optional<Metric> duplicated, String noun) {
    public WriteMetrics {
      if (lost.unit() != MetricUnit.COUNT
          || duplicated.filter(metric -> metric.unit() != MetricUnit.COUNT).isPresent()) {
        throw new IllegalArgumentException("the unit of lost and duplicate writes must be COUNT");
      }
    }
  }

  private record Analysis(Object inputs, Object result) {}

  /** The measurements of one collector, which is released once it has measured. */
  private static final class Part {
    private @Nullable Supplier<Measurements> measure;
    private Measurements measurements = Measurements.NONE;

    Part(Supplier<Measurements> measure) {
      this.measure = measure;
    }

    Measurements get() {
      if (measure != null) {
        measurements = measure.get();
        measure = null;
      }
      return measurements;
    }
  }

  LazyMeasurements(List<Supplier<Measurements>> parts, Optional<WriteMetrics> writes) {
    this.parts = parts.stream().map(Part::new).toList();
    this.writes = writes;
  }

  public Optional<WriteMetrics> writes() {
    return writes;
  }

  /** Returns the measurements. Like the rest of a run, the first call is not thread-safe. */
  public Measurements get() {
    if (all == null) {
      all = Measurements.combined(parts.stream().map(Part::get).toList()).redacted(redaction);
    }
    return all;
  }

  /** Hides secrets in the diagnostics, before the result is shared. */
  public void redactWith(UnaryOperator<String> function) {
    redaction = function;
    all = null;
  }

  /** Returns the value of a metric, and leaves the collectors after its own unmeasured. */
  public Optional<MetricValue> value(String name) {
    return parts.stream().flatMap(part -> part.get().value(name).stream()).findFirst();
  }

  /** Like {@link #value}, for {@link Measurements#details}. */
  public <T> Optional<T> details(Class<T> type) {
    return parts.stream().flatMap(part -> part.get().details(type).stream()).findFirst();
  }

  /**
   * Returns an analysis of the run that several gates and outputs need. The last of each type is
   * cached.
   *
   * @param inputs what the analysis depends on, apart from the run's readings
   */
  public <T> T analysis(Class<T> type, Object inputs, Supplier<T> analyze) {
    Analysis last = analyses.get(type);
    if (last == null || !last.inputs().equals(inputs)) {
      last = new Analysis(inputs, analyze.get());
      analyses.put(type, last);
    }
    return type.cast(last.result());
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
