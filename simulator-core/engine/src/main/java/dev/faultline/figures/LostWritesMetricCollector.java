package dev.faultline.figures;

import java.util.List;
import java.util.Optional;

/**
 * A meter with a figure that counts lost acknowledged writes. The gate {@code writesLost} limits
 * that figure, and summaries attribute the losses to faults.
 */
public interface LostWritesMetricCollector extends MetricCollector {
  /** What a system loses, unless its meter says otherwise. */
  String ACKNOWLEDGED_WRITE = "acknowledged write";

  /**
   * A deployment whose lost writes are counted only in runs with the gate {@code writesLost},
   * because it guarantees to lose none.
   */
  interface OnDemand {
    /** Creates the meter for one run. */
    LostWritesMetricCollector lostWritesMeter();
  }

  /** Returns the part of a system's meter that counts lost writes, if any. */
  static Optional<LostWritesMetricCollector> in(MetricCollector meter) {
    return CompositeMetricCollector.find(meter, LostWritesMetricCollector.class);
  }

  /** Returns the one of its {@link #metrics} that counts them. */
  Metric lostWrites();

  /** Returns the figure that the gate {@code executedTwice} limits, if it counts duplicates too. */
  default Optional<Metric> duplicateWrites() {
    return Optional.empty();
  }

  /** Returns what {@link #lostWrites} counts, in the singular, such as "block". */
  default String writeNoun() {
    return ACKNOWLEDGED_WRITE;
  }

  /**
   * Returns when each write that the figure counts was lost; empty if the figure is unmeasured, or
   * if the times are unknown. Called after the run has ended.
   */
  Optional<List<Long>> lossTimes();
}
