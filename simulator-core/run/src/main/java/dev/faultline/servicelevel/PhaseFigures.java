package dev.faultline.servicelevel;

import dev.faultline.history.Latencies;
import java.util.Optional;

/**
 * The figures of the operations that were scheduled in a period.
 *
 * @param slow those of {@code succeeded} that missed the latency objective
 * @param completed the operations that succeeded in the period, whenever they were scheduled
 * @param latencies of the successes that did not wait for the end of an outage or of the start-up
 */
public record PhaseFigures(
    long from, long to, long succeeded, long slow, long lost, long completed, Latencies latencies) {
  public PhaseFigures withMoreLost(long more) {
    return new PhaseFigures(from, to, succeeded, slow, lost + more, completed, latencies);
  }

  /** Returns the share of successes; empty without operations. */
  public Optional<Double> availability() {
    return succeeded + lost == 0
        ? Optional.empty()
        : Optional.of((double) succeeded / (double) (succeeded + lost));
  }

  /** Returns the successes per second. */
  public double throughput() {
    return to <= from ? 0 : (double) completed * 1e9 / (double) (to - from);
  }

  /** Returns a percentile, from 0 to 100, of the latencies; empty if there are none. */
  public Optional<Long> percentile(double percent) {
    return latencies.count() == 0 ? Optional.empty() : Optional.of(latencies.percentile(percent));
  }
}
