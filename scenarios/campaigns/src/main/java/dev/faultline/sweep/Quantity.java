package dev.faultline.sweep;

import dev.faultline.values.Durations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A number with its unit, as scenarios write it: {@code 200/s}, {@code 1.5ms}, {@code 20x}. */
public record Quantity(BigDecimal number, String unit) {
  private static final Pattern FORM =
      Pattern.compile(
          "([-+]?[0-9]{0,18}\\.?[0-9]{1,18}) *(ns|us|µs|ms|s|m|h|d|/s|/m|/min|/h|%|x|ppm|)");

  /** The number of significant digits in the step between two values of a range. */
  private static final int STEP_DIGITS = 4;

  static Optional<Quantity> parse(String text) {
    Matcher form = FORM.matcher(text.strip());
    return form.matches()
        ? Optional.of(new Quantity(new BigDecimal(form.group(1)), form.group(2)))
        : Optional.empty();
  }

  /** Converts a time to milliseconds and a rate to per second, the units of tables. */
  public Quantity standard() {
    return switch (unit) {
      case "ns", "us", "µs", "s", "m", "h", "d" -> in("ms");
      case "/m", "/min", "/h" -> in("/s");
      default -> this;
    };
  }

  boolean isComparableTo(Quantity other) {
    return standard().unit.equals(other.standard().unit);
  }

  /** Returns {@code count} evenly spaced quantities up to {@code last}, in the smaller unit. */
  List<Quantity> stepsTo(Quantity last, int count) {
    String common = size(unit) <= size(last.unit) ? unit : last.unit;
    BigDecimal from = in(common).number;
    BigDecimal to = last.in(common).number;
    BigDecimal step =
        to.subtract(from).divide(BigDecimal.valueOf(count - 1L), MathContext.DECIMAL128);
    int decimals =
        Math.max(
            Math.max(from.scale(), to.scale()), step.round(new MathContext(STEP_DIGITS)).scale());
    return IntStream.range(0, count)
        .mapToObj(i -> from.add(step.multiply(BigDecimal.valueOf(i))))
        .map(value -> new Quantity(value.setScale(decimals, RoundingMode.HALF_UP), common))
        .toList();
  }

  private Quantity in(String other) {
    BigDecimal smallest = number.multiply(BigDecimal.valueOf(size(unit)));
    return new Quantity(
        smallest.divide(BigDecimal.valueOf(size(other)), MathContext.DECIMAL64), other);
  }

  /** Returns the size of a unit as a multiple of the smallest unit of its kind. */
  private static long size(String unit) {
    return switch (unit) {
      case "us", "µs", "ms", "s", "m", "h", "d" -> Durations.parseNanos("1" + unit);
      case "/m", "/min" -> 60;
      case "/s" -> 3600;
      default -> 1;
    };
  }

  @Override
  public String toString() {
    return number.stripTrailingZeros().toPlainString() + unit;
  }
}
