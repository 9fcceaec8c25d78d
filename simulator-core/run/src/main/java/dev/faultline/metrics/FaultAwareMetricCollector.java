package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricCollector;
import java.util.List;

/** A collector whose figures depend on when faults were active. */
public interface FaultAwareMetricCollector extends MetricCollector {
  /** Receives the faults of the run, including skipped ones, before {@link #measure}. */
  void onFaults(List<FaultSpan> faults);
}
