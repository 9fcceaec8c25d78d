package dev.faultline.partitioned;

import java.util.Optional;

/**
 * The value of a {@link KafkaMetric}.
 *
 * @param amount a count, or virtual nanoseconds
 * @param caveat why the amount is only a lower bound; empty if it is final
 */
public record LogValue(long amount, Optional<String> caveat) {
  /** Marks a phrase that begins with the amount as a lower bound, if it is one. */
  public String qualify(String phrase) {
    if (caveat.isEmpty()) {
      return phrase;
    }
    return amount == 0 ? phrase + " so far" : "at least " + phrase;
  }

  /** Returns the larger value, which is a lower bound if either is one. */
  public LogValue max(LogValue other) {
    return new LogValue(Math.max(amount, other.amount), caveat.or(other::caveat));
  }
}
