package dev.faultline.metrics;

import dev.faultline.check.Ending;
import java.util.Optional;

/** A check that can state its limit, so that a summary shows it beside the measured value. */
public interface StatedLimit {
  /** Returns the limit as it follows "expected": {@code < 800ms}, {@code at least 95%}. */
  String describeLimit();

  /** Returns the figure in words that need not follow the name of the check: {@code p99 122 ms}. */
  default Optional<String> describeFigure(Ending ending) {
    return Optional.empty();
  }

  /** A check whose limit is one comparison. */
  interface OfThreshold extends StatedLimit {
    Threshold threshold();

    @Override
    default String describeLimit() {
      return threshold().toString();
    }
  }
}
