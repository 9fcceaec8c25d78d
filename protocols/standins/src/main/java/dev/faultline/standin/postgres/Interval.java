package dev.faultline.standin.postgres;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of PostgreSQL's intervals. An interval of H2 has either months or a duration, and a product
 * is rounded down to its unit, so all durations are translated to seconds.
 */
record Interval(BigDecimal months, BigDecimal seconds) {
  private static final Pattern PART =
      Pattern.compile("\\G\\s*([+-]?\\d+(?:\\.\\d+)?)\\s*([a-z]+)\\s*");

  /** Parses a text such as {@code 1 hour 30 min}. */
  static Optional<Interval> parse(String text) {
    BigDecimal months = BigDecimal.ZERO;
    BigDecimal seconds = BigDecimal.ZERO;
    int end = 0;
    for (Matcher part = PART.matcher(text.toLowerCase(Locale.ROOT)); part.find(); ) {
      Optional<Interval> unit = unit(part.group(2));
      if (unit.isEmpty()) {
        return Optional.empty();
      }
      BigDecimal count = new BigDecimal(part.group(1));
      months = months.add(count.multiply(unit.get().months()));
      seconds = seconds.add(count.multiply(unit.get().seconds()));
      end = part.end();
    }
    boolean isComplete = end > 0 && end == text.length();
    return isComplete ? Optional.of(new Interval(months, seconds)) : Optional.empty();
  }

  /** Translates a token, if it is a text with an interval that H2 can represent. */
  static Optional<String> ofLiteral(String token) {
    return token.length() > 1 && token.startsWith("'")
        ? parse(token.substring(1, token.length() - 1)).flatMap(Interval::toSql)
        : Optional.empty();
  }

  /** Translates the cast of an expression, whose text is known only when it runs. */
  static String ofText(Tokens expression) {
    return "(interval '1' second * " + SqlFunctions.SECONDS + "(" + expression + "))";
  }

  /** Translates the named arguments of {@code make_interval}. */
  static String ofArguments(Tokens arguments) throws SqlError {
    StringJoiner sum = new StringJoiner(" + ", "(", ")");
    for (Tokens argument : arguments.items()) {
      String unit =
          unit(argument.get(0))
              .flatMap(Interval::toSql)
              .orElseThrow(() -> new SqlError("42883", "make_interval has no " + argument.get(0)));
      sum.add(unit + " * (" + argument.from(2) + ")");
    }
    return sum.toString();
  }

  private Optional<String> toSql() {
    if (months.signum() == 0) {
      return Optional.of("interval '" + seconds.toPlainString() + "' second");
    }
    return seconds.signum() == 0
        ? Optional.of("interval '" + months.toPlainString() + "' month")
        : Optional.empty();
  }

  private static Optional<Interval> unit(String name) {
    return switch (name) {
      case "us", "microsecond", "microseconds" -> of(0, "0.000001");
      case "ms", "millisecond", "milliseconds" -> of(0, "0.001");
      case "s", "sec", "secs", "second", "seconds" -> of(0, "1");
      case "m", "min", "mins", "minute", "minutes" -> of(0, "60");
      case "h", "hr", "hrs", "hour", "hours" -> of(0, "3600");
      case "d", "day", "days" -> of(0, "86400");
      case "w", "week", "weeks" -> of(0, "604800");
      case "mon", "mons", "month", "months" -> of(1, "0");
      case "y", "year", "years" -> of(12, "0");
      default -> Optional.empty();
    };
  }

  private static Optional<Interval> of(int months, String seconds) {
    return Optional.of(new Interval(BigDecimal.valueOf(months), new BigDecimal(seconds)));
  }
}
