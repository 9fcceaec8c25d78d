package dev.faultline.scenario.datafile;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the numbers of one file, each with or without a unit. {@code 1,230} is ambiguous, so a
 * first pass {@linkplain #scan scans} the cells for the decimal separator.
 */
public final class NumberParser {
  /** The decimal separator. */
  public enum Mark {
    POINT,
    COMMA
  }

  /** A number, and the unit that was written with it. */
  public record Amount(BigDecimal number, Optional<DataFileTimeUnit> unit) {}

  private static final String ADVICE =
      "set the decimal mark, as in { file: …, decimal: point } or 'decimal: comma'";
  private static final Pattern AMOUNT =
      Pattern.compile("\\+?([0-9.,'’ ]{0,39}[0-9])([eE][+-]?[0-9]{1,3})? *(\\p{L}*)");
  private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");
  private static final Pattern WITH_POINT =
      Pattern.compile("([0-9]*+|[1-9][0-9]{0,2}([,'’ ][0-9]{3})++)(\\.[0-9]+)?");
  private static final Pattern WITH_COMMA =
      Pattern.compile("([0-9]*+|[1-9][0-9]{0,2}([.'’ ][0-9]{3})++)(,[0-9]+)?");

  private final boolean stated;
  private final boolean semicolons;
  private final Map<String, Optional<DataFileTimeUnit>> units = new HashMap<>();
  private Optional<Mark> mark;
  private Optional<String> ambiguity = Optional.empty();

  /**
   * @param stated the decimal separator that the scenario specifies
   * @param separator the cell separator; locales with a decimal comma use semicolons
   */
  public NumberParser(Optional<Mark> stated, char separator) {
    this.stated = stated.isPresent();
    this.semicolons = separator == ';';
    this.mark = stated;
  }

  /** Scans a cell, and returns whether the decimal separator is still unknown. */
  public boolean scan(String cell) {
    if (mark.isEmpty() && (cell.contains(",") || cell.contains("."))) {
      Matcher amount = AMOUNT.matcher(cell);
      if (amount.matches()) {
        boolean point = WITH_POINT.matcher(amount.group(1)).matches();
        if (point != WITH_COMMA.matcher(amount.group(1)).matches()) {
          mark = Optional.of(point ? Mark.POINT : Mark.COMMA);
        }
      }
    }
    return mark.isEmpty();
  }

  /**
   * Reads a cell; empty when it holds no number, or one with an unknown unit.
   *
   * @throws IllegalArgumentException when its marks are ambiguous or differ from those of the file
   */
  public Optional<Amount> read(String cell) {
    if (isInteger(cell)) {
      return Optional.of(new Amount(new BigDecimal(cell), Optional.empty()));
    }
    Matcher amount = AMOUNT.matcher(cell);
    if (!amount.matches()) {
      return Optional.empty();
    }
    String suffix = amount.group(3);
    Optional<DataFileTimeUnit> unit = units.computeIfAbsent(suffix, DataFileTimeUnit::named);
    if (unit.isEmpty() && !suffix.isEmpty()) {
      return Optional.empty();
    }
    String exponent = amount.group(2) == null ? "" : amount.group(2);
    return plain(amount.group(1))
        .map(digits -> new Amount(new BigDecimal(digits + exponent), unit));
  }

  /** A fast path that avoids a regular expression for the most common kind of cell. */
  private static boolean isInteger(String cell) {
    for (int i = 0; i < cell.length(); i++) {
      if (cell.charAt(i) < '0' || cell.charAt(i) > '9') {
        return false;
      }
    }
    return !cell.isEmpty() && cell.length() <= 40;
  }

  /** Normalizes digits to a decimal point and no thousands separators. */
  private Optional<String> plain(String digits) {
    boolean point = WITH_POINT.matcher(digits).matches();
    boolean comma = WITH_COMMA.matcher(digits).matches();
    if (!point && !comma) {
      return Optional.empty();
    }
    Mark used = mark.orElse(Mark.POINT);
    if (point && comma && !stated && AMBIGUOUS.matcher(digits).matches()) {
      used = ofAmbiguous(digits);
    }
    if (used == Mark.POINT ? !point : !comma) {
      throw stated
          ? new IllegalArgumentException(
              "expected a number with a decimal "
                  + (used == Mark.POINT ? "point" : "comma")
                  + ", got '"
                  + digits
                  + "'")
          : bothMarks(digits);
    }
    StringBuilder plain = new StringBuilder();
    for (int i = 0; i < digits.length(); i++) {
      char c = digits.charAt(i);
      if (c >= '0' && c <= '9') {
        plain.append(c);
      } else if (c == (used == Mark.POINT ? '.' : ',')) {
        plain.append('.');
      }
    }
    return Optional.of(plain.toString());
  }

  private Mark ofAmbiguous(String digits) {
    Mark own = digits.contains(",") ? Mark.COMMA : Mark.POINT;
    if (mark.isPresent()) {
      if (mark.get() != own) {
        throw bothMarks(digits);
      }
    } else if (semicolons) {
      mark = Optional.of(own);
      ambiguity = Optional.of(readings(digits) + "; it is read as the former unless you " + ADVICE);
    } else if (own == Mark.COMMA) {
      throw new IllegalArgumentException(readings(digits) + "; " + ADVICE);
    }
    return own;
  }

  private static String readings(String digits) {
    return "'"
        + digits
        + "' can mean "
        + digits.replace(',', '.')
        + " or "
        + digits.replaceAll("[.,]", "");
  }

  private static IllegalArgumentException bothMarks(String digits) {
    return new IllegalArgumentException(
        "expected numbers with points or with commas, got both, here '"
            + digits
            + "'; if one separates thousands, "
            + ADVICE);
  }

  public boolean hasDecimalCommas() {
    return mark.equals(Optional.of(Mark.COMMA));
  }

  /** Returns a warning if a separator could be either decimal or thousands, as in 1,230. */
  public Optional<String> ambiguity() {
    return ambiguity;
  }
}
