package dev.faultline.reports;

import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;

/**
 * @deprecated Use {@link NumberFormats}.
 */
@Deprecated
public final class Units {

  private Units() {}

  public static String duration(long nanos) {
    return NumberFormats.scaledDuration(nanos);
  }

  public static String count(long number) {
    return NumberFormats.count(number);
  }

  public static String count(long number, String noun) {
    return NumberFormats.count(number, noun);
  }

  public static String percent(double share) {
    return NumberFormats.percent(Double.isNaN(share) ? 0 : share, Rounding.DOWN);
  }

  public static String significant(double value) {
    return NumberFormats.significant(value);
  }
}
