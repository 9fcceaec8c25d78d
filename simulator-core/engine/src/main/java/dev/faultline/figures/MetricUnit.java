package dev.faultline.figures;

import dev.faultline.values.NumberFormats;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import org.apiguardian.api.API;

/** The unit of a figure or of a chart's axis. */
@API(status = API.Status.STABLE)
public enum MetricUnit {
  COUNT,
  BYTES,
  NANOSECONDS,
  /** From 0 to 1; shown as a percentage. */
  SHARE,
  RATIO,
  PER_SECOND,
  BYTES_PER_SECOND;

  static final int DIGITS = 3;
  private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
  private static final List<String> SIZES = List.of("B", "kB", "MB", "GB", "TB", "PB");
  private static final List<String> TIMES = List.of("ns", "µs", "ms", "s");

  /** Formats a finite amount with about three significant digits: {@code 1.25 GB}. */
  public String format(double amount) {
    return format(amount, new MathContext(DIGITS));
  }

  /** Formats a finite amount. Digits before the decimal point are always kept. */
  public String format(double amount, MathContext precision) {
    BigDecimal number = BigDecimal.valueOf(amount);
    return switch (this) {
      case COUNT, RATIO -> grouped(rounded(number, precision));
      case BYTES -> scaled(number, precision, SIZES);
      case NANOSECONDS -> amount == 0 ? "0 s" : scaled(number, precision, TIMES);
      case SHARE -> NumberFormats.percent(amount, percent -> roundedPercent(percent, precision));
      case PER_SECOND -> COUNT.format(amount, precision) + "/s";
      case BYTES_PER_SECOND -> BYTES.format(amount, precision) + "/s";
    };
  }

  private static String scaled(BigDecimal number, MathContext precision, List<String> units) {
    BigDecimal shown = rounded(number, precision);
    return units.size() > 1 && shown.abs().doubleValue() >= 1000
        ? scaled(number.movePointLeft(3), precision, units.subList(1, units.size()))
        : grouped(shown) + " " + units.getFirst();
  }

  /** Keeps two digits of the distance to 100 %, so that 99.996 % does not read as 100 %. */
  private static BigDecimal roundedPercent(BigDecimal percent, MathContext precision) {
    int decimals =
        Math.max(
            decimals(percent, precision.getPrecision()), decimals(HUNDRED.subtract(percent), 2));
    return percent.setScale(decimals, precision.getRoundingMode()).stripTrailingZeros();
  }

  private static BigDecimal rounded(BigDecimal number, MathContext precision) {
    return number.setScale(decimals(number, precision.getPrecision()), precision.getRoundingMode());
  }

  private static int decimals(BigDecimal number, int significantDigits) {
    return Math.max(0, significantDigits - number.precision() + number.scale());
  }

  private static String grouped(BigDecimal number) {
    return NumberFormats.grouped(number.stripTrailingZeros());
  }
}
