package dev.faultline.check;

import org.apiguardian.api.API;

/**
 * The window or fault that decided the verdict of a gate, and the value measured there.
 *
 * @param from virtual nanoseconds
 * @param to virtual nanoseconds, exclusive
 * @param value a share in [0, 1], or nanoseconds
 * @param isLowerBound whether unanswered operations could have made the value greater
 */
@API(status = API.Status.STABLE)
public record WorstSpan(long from, long to, Measure measure, double value, boolean isLowerBound) {
  /** Which metric {@link WorstSpan#value} measures. */
  public enum Measure {
    AVAILABILITY,
    LATENCY
  }
}
