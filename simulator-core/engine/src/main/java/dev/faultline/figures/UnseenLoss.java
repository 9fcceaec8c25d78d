package dev.faultline.figures;

import dev.faultline.values.BinarySearch;
import java.util.List;

/**
 * A loss that occurs after the clients' operations have succeeded.
 *
 * @param discardedAt when each operation was sent whose work was discarded, in order; empty if the
 *     work was only held up
 * @param outageNanos the longest time in which the system did none of the work
 * @param figures those with which a gate can limit the loss
 * @param isExpected whether faults usually cause such a loss, so that it matters only to gates
 */
public record UnseenLoss(
    List<Long> discardedAt,
    Extent extent,
    long outageNanos,
    List<Metric> figures,
    boolean isExpected) {
  public UnseenLoss {
    discardedAt = List.copyOf(discardedAt);
    figures = List.copyOf(figures);
  }

  /** Returns the part of {@link #discardedAt} that lies in a period. */
  public List<Long> discardedBetween(long from, long to) {
    List<Long> later = BinarySearch.since(from, discardedAt, time -> time);
    return later.subList(0, BinarySearch.countWhile(later, time -> time < to));
  }

  /** How the loss is distributed over the run. */
  @FunctionalInterface
  public interface Extent {
    /**
     * Returns the share of the work in a period, in virtual nanoseconds, that was lost or held up.
     */
    double shareBetween(long from, long to);
  }
}
