package dev.faultline.figures;

import dev.faultline.network.Bandwidth;
import dev.faultline.values.DataSize;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/** The unit of a figure or of a chart's axis. Later versions may add constants. */
@API(status = API.Status.STABLE)
public final class MetricUnit {
  public static final MetricUnit COUNT =
      new MetricUnit(
          "COUNT", MetricUnit::plain, text -> number(text, text, "a number such as 100"));

  public static final MetricUnit BYTES =
      new MetricUnit("BYTES", MetricUnit::size, text -> (double) DataSize.parse(text).bytes());

  public static final MetricUnit NANOSECONDS =
      new MetricUnit("NANOSECONDS", MetricUnit::time, text -> (double) Durations.parseNanos(text));

  /** From 0 to 1; shown as a percentage. */
  public static final MetricUnit SHARE =
      new MetricUnit("SHARE", MetricUnit::percent, text -> Share.parse(text).value());

  public static final MetricUnit RATIO =
      new MetricUnit(
          "RATIO",
          MetricUnit::plain,
          text -> number(text.replaceFirst(" *x$", ""), text, "a ratio such as 1.5 or 1.5x"));

  public static final MetricUnit PER_SECOND =
      new MetricUnit(
          "PER_SECOND",
          (amount, precision) -> plain(amount, precision) + "/s",
          text -> isZeroRate(text) ? 0 : Rate.parse(text).perSecond());

  public static final MetricUnit BYTES_PER_SECOND =
      new MetricUnit(
          "BYTES_PER_SECOND",
          (amount, precision) -> size(amount, precision) + "/s",
          text ->
              isZeroRate(text) ? 0 : (double) Bandwidth.parse(text).bitsPerSecond() / Byte.SIZE);

  static final int DIGITS = 3;
  private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
  private static final List<String> SIZES = List.of("B", "kB", "MB", "GB", "TB", "PB");
  private static final List<String> TIMES = List.of("ns", "µs", "ms", "s");
  private static final Pattern NUMBER =
      Pattern.compile("([0-9]++|[0-9]*+\\.[0-9]++)([eE][+-]?[0-9]{1,2})?");
  private static final Pattern ZERO_RATE = Pattern.compile("0 *([kKMGT]?i?(B|bit))?/s");

  private final String name;
  private final BiFunction<Double, MathContext, String> formatter;
  private final ToDoubleFunction<String> parser;

  private MetricUnit(
      String name,
      BiFunction<Double, MathContext, String> formatter,
      ToDoubleFunction<String> parser) {
    this.name = name;
    this.formatter = formatter;
    this.parser = parser;
  }

  /**
   * Reads the amount of a limit, such as {@code 1GB}. Zero needs no unit.
   *
   * @throws IllegalArgumentException if the amount is not one of this unit
   */
  @API(status = API.Status.INTERNAL)
  public double parse(String text) {
    return text.equals("0") ? 0 : parser.applyAsDouble(text);
  }

  /** Formats a finite amount with about three significant digits: {@code 1.25 GB}. */
  public String format(double amount) {
    return format(amount, new MathContext(DIGITS));
  }

  /** Formats a finite amount. Digits before the decimal point are always kept. */
  public String format(double amount, MathContext precision) {
    return formatter.apply(amount, precision);
  }

  /** Returns the name of the constant, which the journals of sweeps store. */
  @Override
  public String toString() {
    return name;
  }

  private static double number(String digits, String written, String expected) {
    if (!NUMBER.matcher(digits).matches() || Double.isInfinite(Double.parseDouble(digits))) {
      throw new IllegalArgumentException("expected " + expected + ", got '" + written + "'");
    }
    return Double.parseDouble(digits);
  }

  /** Rates and bandwidths are positive elsewhere, but a limit may be zero. */
  private static boolean isZeroRate(String text) {
    return ZERO_RATE.matcher(text).matches();
  }

  private static String plain(double amount, MathContext precision) {
    return grouped(rounded(BigDecimal.valueOf(amount), precision));
  }

  private static String size(double amount, MathContext precision) {
    return scaled(BigDecimal.valueOf(amount), precision, SIZES);
  }

  private static String time(double amount, MathContext precision) {
    return amount == 0 ? "0 s" : scaled(BigDecimal.valueOf(amount), precision, TIMES);
  }

  private static String percent(double amount, MathContext precision) {
    return NumberFormats.percent(amount, percent -> roundedPercent(percent, precision));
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
