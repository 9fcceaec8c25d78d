package dev.faultline.values;

import java.math.BigDecimal;
import java.util.Optional;

/** Recognizes a share that was meant to be near 100%, such as {@code 0.999%} for {@code 99.9%}. */
public final class MistypedAvailability {
  private static final Share MIN_OBJECTIVE = new Share(0.1);
  private static final Share MIN_LIMIT = new Share(0.01);

  private MistypedAvailability() {}

  /** Returns why a share cannot be a service level objective, if it cannot. */
  public static Optional<String> ofObjective(Share stated) {
    return Optional.of(stated)
        .filter(share -> share.value() < MIN_OBJECTIVE.value())
        .map(share -> "must be at least " + MIN_OBJECTIVE + ", got " + share + suggestion(share));
  }

  /**
   * Returns why a share cannot be a lower limit on successes, if it cannot. A gate may ask for
   * little, as in an outage, so this accepts zero and most shares from 1% on.
   */
  public static Optional<String> ofLowerLimit(Share stated) {
    return Optional.of(stated)
        .filter(share ->
            (share.value() > 0 && share.value() < MIN_LIMIT.value()) || hasShiftedNines(share))
        .map(share ->
            "a lower limit of " + share + " lets nearly every run pass" + suggestion(share));
  }

  /** Returns whether a share is one such as {@code 0.95%} or {@code 9.99%}. */
  public static boolean hasShiftedNines(Share stated) {
    double value = stated.value();
    return (value >= 0.009 && value < 0.01) || (value >= 0.099 && value < 0.1);
  }

  /** Nines have a misplaced decimal point; any other small share is the error budget. */
  private static String suggestion(Share stated) {
    BigDecimal value = BigDecimal.valueOf(stated.value());
    BigDecimal shifted = new BigDecimal("0." + value.unscaledValue());
    BigDecimal meant = shifted.doubleValue() >= 0.9 ? shifted : BigDecimal.ONE.subtract(value);
    return "; did you mean " + new Share(meant.doubleValue()) + "?";
  }
}
