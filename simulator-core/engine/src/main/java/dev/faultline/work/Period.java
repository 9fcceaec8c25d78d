package dev.faultline.work;

/**
 * The measurement period of a run, in virtual nanoseconds.
 *
 * @param from the end of the warm-up, where means, fractions and quantiles start
 * @param until the end of the fault phase
 * @param window the positive window length of time series, which start at time 0
 */
public record Period(long from, long until, long window) {
  /** An empty period: nothing is measured. */
  public static final Period NEVER = new Period(0, 0, 1);

  /** Returns whether a time is after the warm-up and before the end of the fault phase. */
  public boolean contains(long time) {
    return from <= time && time < until;
  }

  /** Returns the length of the part of an interval that lies in this period. */
  public long overlap(long start, long end) {
    return Math.max(0, Math.min(end, until) - Math.max(start, from));
  }

  /** Returns the number of windows that start before the given time. */
  public int windowsBefore(long time) {
    return Math.toIntExact(Math.ceilDiv(Math.min(time, until), window));
  }
}
