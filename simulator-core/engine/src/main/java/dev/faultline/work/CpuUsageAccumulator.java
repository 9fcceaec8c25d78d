package dev.faultline.work;

/** Sums the CPU time that some containers use in the measurement period. */
public final class CpuUsageAccumulator {
  private final Period period;
  private double usedNanos;
  private long runnableNanos;
  private long throttledNanos;

  public CpuUsageAccumulator(Period period) {
    this.period = period;
  }

  /** Records an interval in which a container had work to do. */
  void add(long from, long to, double cores, boolean throttled) {
    long nanos = period.overlap(from, to);
    usedNanos += cores * (double) nanos;
    runnableNanos += nanos;
    throttledNanos += throttled ? nanos : 0;
  }

  /** Returns the usage in a run that ended at the given time. */
  public CpuUsage usage(long end) {
    long measured = period.overlap(0, end);
    return new CpuUsage(
        measured == 0 ? 0 : usedNanos / (double) measured,
        runnableNanos == 0 ? 0 : (double) throttledNanos / (double) runnableNanos);
  }
}
