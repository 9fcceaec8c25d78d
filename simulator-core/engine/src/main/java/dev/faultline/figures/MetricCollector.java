package dev.faultline.figures;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Computes figures of one run from its facts. Times are virtual nanoseconds. */
public interface MetricCollector {
  /** A deployment that has figures of its own. */
  interface Provider {
    /** Creates the meters for a run whose warm-up and fault phase end at these times. */
    List<MetricCollector> collectors(long warmUpNanos, long durationNanos);
  }

  /** Returns the figures that it measures, so that gates can be validated before a run. */
  List<Metric> metrics();

  /** Receives every fact, including silent ones and {@link dev.faultline.trace.Crashed}. */
  void on(Fact fact, NodeId node, long time);

  /** Receives each operation of the fault phase, whatever its outcome, in no particular order. */
  default void onOperation(long scheduled, long ended, boolean succeeded) {}

  /** Returns whether its figures replace those of server load, because workers serve no clients. */
  default boolean replacesServerLoad() {
    return false;
  }

  /** Returns a value for each of {@link #metrics}. Called on demand, after the run has ended. */
  Measurements measure(long end);
}
