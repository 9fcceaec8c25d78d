package dev.faultline.partitioned;

import java.util.Optional;

/**
 * The value of a {@link LogMeasure}.
 *
 * @param amount a count, or virtual nanoseconds
 * @param caveat why the amount is only a lower bound; empty if it is final
 */
public record LogValue(long amount, Optional<String> caveat) {
  /** Returns the larger value, which is a lower bound if either is one. */
  public LogValue max(LogValue other) {
    return new LogValue(Math.max(amount, other.amount), caveat.or(other::caveat));
  }
}
