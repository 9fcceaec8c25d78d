package dev.faultline.protocols.kafka.metrics;

import dev.faultline.simulation.RunSettings;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;

/** Finds the first peak in a curve of the load. */
final class LoadPeak {
  static final long NEVER = Long.MAX_VALUE;

  /** A peak is over once the rate has fallen to this share of it. */
  private static final double SHARE_AT_END = 0.9;

  private LoadPeak() {}

  /** Returns when the first peak is over, or {@link #NEVER}. */
  static long end(RunSettings run) {
    if (!(run.workload().flatMap(WorkloadSettings::arrivals).orElse(null)
        instanceof Arrivals.Curve curve)) {
      return NEVER;
    }
    Arrivals.Point last = curve.points().getFirst();
    double limit = 0;
    for (Arrivals.Point point : curve.points()) {
      if (point.perSecond() < limit) {
        double share = (last.perSecond() - limit) / (last.perSecond() - point.perSecond());
        long length = point.at().minus(last.at()).toNanos();
        return last.at().toNanos() + (long) (share * (double) length);
      }
      limit = Math.max(limit, SHARE_AT_END * point.perSecond());
      last = point;
    }
    return NEVER;
  }
}
