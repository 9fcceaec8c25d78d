package dev.faultline.work;

import org.apiguardian.api.API;

/**
 * When a run is measured, in virtual nanoseconds.
 *
 * @param from the end of the warm-up: means, shares and quantiles begin here
 * @param until the end of the fault phase
 * @param window values over time, which begin at 0, are for stretches of this length; above 0
 */
@API(status = API.Status.STABLE)
public record Period(long from, long until, long window) {
  /** Nothing is measured. */
  public static final Period NEVER = new Period(0, 0, 1);

  /** Is the warm-up over at a moment, and the fault phase not yet? */
  public boolean contains(long time) {
    return from <= time && time < until;
  }

  /** How much of the time between two moments is measured. */
  public long overlap(long start, long end) {
    return Math.max(0, Math.min(end, until) - Math.max(start, from));
  }

  /** How many windows have begun before a moment. */
  public int windowsBefore(long time) {
    return Math.toIntExact(Math.ceilDiv(Math.min(time, until), window));
  }
}
