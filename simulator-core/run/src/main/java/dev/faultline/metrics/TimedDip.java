package dev.faultline.metrics;

/**
 * A dip of a fault, in virtual nanoseconds.
 *
 * @param to at most the time until which the fault's recovery is observed
 * @param timedFrom when the time to recover from this dip begins
 */
public record TimedDip(long from, long to, long timedFrom) {
  public long timeToRecover() {
    return to - timedFrom;
  }
}
