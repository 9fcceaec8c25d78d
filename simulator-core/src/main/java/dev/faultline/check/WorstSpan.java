package dev.faultline.check;

import org.apiguardian.api.API;

/**
 * The window or fault that decided the verdict of a gate, and the figure that was judged there.
 *
 * @param from virtual nanoseconds
 * @param to virtual nanoseconds, exclusive
 * @param value a share in [0, 1], or nanoseconds
 * @param isLowerBound would the value be greater had the unanswered operations been awaited?
 */
@API(status = API.Status.STABLE)
public record WorstSpan(long from, long to, Measure measure, double value, boolean isLowerBound) {
  /** What the value is. */
  public enum Measure {
    AVAILABILITY,
    LATENCY
  }
}
