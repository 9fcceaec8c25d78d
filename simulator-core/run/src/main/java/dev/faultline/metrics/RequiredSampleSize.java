package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.values.NumberFormats;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The sample that a limit on a share or a quantile needs. A limit that tolerates one bad operation
 * in n needs n operations, because a smaller sample cannot tell it from a limit of zero. This is
 * the resolution of the measurement, not a confidence level. A pass on fewer has a warning.
 *
 * @param required the number of operations, at least 1
 */
public record RequiredSampleSize(long required) {
  /** For a limit that says nothing about a share, such as one on the mean. */
  static final RequiredSampleSize ANY = new RequiredSampleSize(1);

  /**
   * The part of the required size that suffices. Arrivals are random, so the warning for a load
   * that is sized for its limit would otherwise depend on the seed.
   */
  private static final double SUFFICIENT = 0.9;

  /** Hides the error of computing 1 - 0.9999 in binary. */
  private static final MathContext DIGITS = new MathContext(6);

  /** A limit that tolerates nothing is about the operations of the run, however few. */
  static RequiredSampleSize tolerating(double share) {
    return share <= 0
        ? ANY
        : new RequiredSampleSize(
            BigDecimal.valueOf(1 / share)
                .round(DIGITS)
                .setScale(0, RoundingMode.CEILING)
                .longValue());
  }

  /** Returns why a run's sample is too small; {@code unit} is a plural such as "calls". */
  Optional<String> shortfall(long size, String unit, Ending ending) {
    return shortfall(
        size,
        unit,
        ending.faults().isEmpty()
            ? "workload.rate or duration"
            : "workload.rate (a longer run would dilute the faults)");
  }

  /** Like {@link #shortfall(long, String, Ending)}, naming the settings that enlarge the sample. */
  Optional<String> shortfall(long size, String unit, String settings) {
    return (double) size >= SUFFICIENT * (double) required
        ? Optional.empty()
        : Optional.of(
            "this limit needs "
                + NumberFormats.count(required)
                + " "
                + unit
                + ", and there were only "
                + NumberFormats.count(size)
                + "; raise "
                + settings);
  }
}
