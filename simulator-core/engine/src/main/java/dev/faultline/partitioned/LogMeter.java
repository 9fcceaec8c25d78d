package dev.faultline.partitioned;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;

/** Computes the figures of one run of a partitioned log from its facts. */
public interface LogMeter {
  /** A deployment of a partitioned log. */
  interface Provider {
    /** Creates the meter for a run whose warm-up and fault phase end at these times. */
    LogMeter logMeter(long warmUpNanos, long durationNanos);
  }

  /** Receives every fact, including silent ones and {@link dev.faultline.trace.Crashed}. */
  void on(Fact fact, NodeId node, long time);

  /** Returns the figures of a run that ended at this time. */
  LogFigures figures(long end);
}
