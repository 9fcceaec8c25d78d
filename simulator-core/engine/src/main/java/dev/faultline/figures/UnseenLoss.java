package dev.faultline.figures;

import java.util.List;

/**
 * A loss that occurs after the clients' operations have succeeded.
 *
 * @param outageNanos the longest time in which the system did none of the work
 * @param figures those with which a gate can limit the loss
 * @param isExpected whether faults usually cause such a loss, so that it matters only to gates
 */
public record UnseenLoss(
    Kind kind, Extent extent, long outageNanos, List<Metric> figures, boolean isExpected) {

  /** What became of the work. */
  public enum Kind {
    /** Acknowledged writes were discarded. */
    DISCARDED,
    /** The system was down, and may have caught up later. */
    DOWNTIME
  }

  /** How the loss is distributed over the run. */
  @FunctionalInterface
  public interface Extent {
    /**
     * Returns the share of the successes in a period that it affected, or 0 if there were none.
     * Times are virtual nanoseconds.
     */
    double shareBetween(long from, long to);
  }
}
