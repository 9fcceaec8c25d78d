package dev.faultline.servicelevel;

import dev.faultline.history.Latencies;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The latency above which a success is slow: the scenario's, or a default from the baseline. */
public final class LatencyObjective {
  /** The lowest default, and the shortest outage under a default. */
  public static final long MIN_DEFAULT = 100_000_000;

  private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.UP);

  private final Optional<Duration> stated;
  private final long lowerBound;
  private final Supplier<OperationTable> baseline;
  private final long warmUp;
  private long nanos;

  LatencyObjective(Optional<Duration> stated, Supplier<OperationTable> baseline, long warmUp) {
    this.stated = stated;
    this.baseline = baseline;
    this.warmUp = warmUp;
    this.nanos = stated.map(Duration::toNanos).orElse(0L);
    this.lowerBound = stated.isPresent() ? nanos : MIN_DEFAULT;
  }

  public boolean isStated() {
    return stated.isPresent();
  }

  public long nanos() {
    if (nanos == 0) {
      BigDecimal twice = BigDecimal.valueOf(2 * p99(baseline.get()));
      nanos = Math.max(MIN_DEFAULT, twice.round(TWO_DIGITS).longValue());
    }
    return nanos;
  }

  /** Leaves out the start-up, and the warm-up unless nothing succeeded after it. */
  private long p99(OperationTable table) {
    for (long from : new long[] {Math.max(warmUp, table.firstSuccess()), table.firstSuccess(), 0}) {
      Latencies normal = Latencies.coarse();
      for (int row = table.rowAt(from); row < table.size(); row++) {
        if (!table.isLost(row)) {
          normal.add(table.responseTime(row));
        }
      }
      if (normal.count() > 0) {
        return normal.percentile(99);
      }
    }
    return 0;
  }

  /** Returns whether a latency is slow. A short one needs no baseline run to tell. */
  public boolean isMissedBy(long latency) {
    return latency > lowerBound && latency > nanos();
  }

  /** Returns the length of the shortest outage. */
  long shortestOutage() {
    return Math.min(lowerBound, MIN_DEFAULT);
  }

  /** Returns whether an operation was lost, and not only in progress when the run ended. */
  boolean isLoss(OperationTable table, int row) {
    return table.isLost(row) && (!table.loss(row).wasCutOff() || isMissedBy(table.latency(row)));
  }
}
