package dev.faultline.figures;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A collector with a metric that counts lost acknowledged writes. The gate {@code writesLost}
 * limits that metric, and summaries attribute the losses to faults. A system has at most one.
 */
@API(status = API.Status.STABLE)
public interface LostWritesMetricCollector extends MetricCollector {
  /**
   * A deployment whose lost writes are counted only in runs with the gate {@code writesLost},
   * because it guarantees to lose none.
   */
  @API(status = API.Status.INTERNAL)
  interface OnDemand {
    /** Creates the meter for one run. */
    LostWritesMetricCollector lostWritesMeter();
  }

  /** Returns the one of its {@link #metrics} that counts them. */
  Metric lostWrites();

  /** Returns the metric that the gate {@code executedTwice} limits, if it counts duplicates too. */
  default Optional<Metric> duplicateWrites() {
    return Optional.empty();
  }

  /** Returns what {@link #lostWrites} counts, in the singular, such as "block". */
  default String writeNoun() {
    return "acknowledged write";
  }

  /**
   * Returns when each write that the metric counts was lost; empty if the metric is unmeasured, or
   * if the times are unknown. Called after the run has ended, and before {@link #measure}.
   */
  default Optional<List<Long>> lossTimes() {
    return Optional.empty();
  }
}
