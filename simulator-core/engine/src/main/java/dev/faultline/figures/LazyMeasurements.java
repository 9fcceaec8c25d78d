package dev.faultline.figures;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Measurements that are computed on first use, since most runs of a campaign never read them. */
public final class LazyMeasurements {
  private final long end;
  private final Optional<Metric> lostWrites;
  private final Optional<Metric> duplicateWrites;
  private final Optional<String> writeNoun;
  private @Nullable MetricCollector meter;
  private Measurements measurements = Measurements.NONE;

  public LazyMeasurements(MetricCollector meter, long end) {
    this.meter = meter;
    this.end = end;
    Optional<LostWritesMeter> losses = LostWritesMeter.in(meter);
    this.lostWrites = losses.map(LostWritesMeter::lostWrites);
    this.duplicateWrites = losses.flatMap(LostWritesMeter::duplicateWrites);
    this.writeNoun = losses.map(LostWritesMeter::writeNoun);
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
    if (meter != null) {
      measurements = meter.measure(end);
      meter = null;
    }
    return measurements;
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
