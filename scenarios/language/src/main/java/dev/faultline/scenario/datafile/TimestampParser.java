package dev.faultline.scenario.datafile;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the dates and times of one file. Without an offset, a time is in UTC. */
public final class TimestampParser {
  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "(?i)(?:(?<date>.*?[0-9])(?:[T:]|,? +))??"
              + "(?<hour>[0-9]{1,2}):(?<minute>[0-9]{2}):(?<second>[0-9]{2})"
              + "(?:[.,](?<fraction>[0-9]{1,9})[0-9]*)? ?(?<half>[AP]M)? ?"
              + "(?:Z|UTC|GMT)?(?:(?<offset>[+-][0-9]{2}(?::?[0-9]{2})?)(?: [A-Z]{3,5}|\\[.*\\])?)?");
  private static final Pattern ISO_MINUTES =
      Pattern.compile("^([0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9]{2}:[0-9]{2})(?![:0-9])");
  private static final Pattern YEAR_FIRST =
      Pattern.compile("([0-9]{4})[-/.]([0-9]{1,2})[-/.]([0-9]{1,2})");
  private static final Pattern DAY_FIRST =
      Pattern.compile(
          "(?:[A-Za-z]{3}, )?([0-9]{1,2})(?:\\.([0-9]{1,2})\\.|[-/ ]([A-Za-z]{3})[-/ ])([0-9]{4})");
  private static final Pattern EITHER_ORDER =
      Pattern.compile("[0-9]{1,2}[-/.][0-9]{1,2}[-/.]([0-9]{2}){1,2}");
  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
  private static final int LONGEST = 80;

  /** The placeholder for a missing or ambiguous date; only differences of times are used. */
  private static final LocalDate ANY_DAY = LocalDate.of(2000, 1, 1);

  private boolean first = true;
  private String dateText = "";
  private LocalDate date = ANY_DAY;
  private boolean dateIsKnown;

  /**
   * Returns the nanoseconds since 1970; empty if the text is not a timestamp.
   *
   * @throws IllegalArgumentException when the date changes and the order of day and month is
   *     ambiguous
   */
  public OptionalLong read(String text) {
    if (text.length() > LONGEST || !text.contains(":")) {
      return OptionalLong.empty();
    }
    Matcher parts = TIMESTAMP.matcher(ISO_MINUTES.matcher(text).replaceFirst("$1:00"));
    if (!parts.matches()) {
      return OptionalLong.empty();
    }
    try {
      moveTo(parts.group("date") == null ? "" : parts.group("date"));
      String offset = parts.group("offset");
      LocalTime time = time(parts);
      long seconds =
          date.atTime(time).toEpochSecond(offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset));
      return OptionalLong.of(
          Math.addExact(
              Math.multiplyExact(seconds, 1_000_000_000L), time.toNanoOfDay() % 1_000_000_000L));
    } catch (DateTimeException | ArithmeticException impossible) {
      return OptionalLong.empty();
    }
  }

  /** Returns whether the timestamps were times of day without a date. */
  public boolean lackDates() {
    return !first && dateText.isEmpty();
  }

  private static LocalTime time(Matcher parts) {
    int hour = number(parts.group("hour"));
    String half = parts.group("half");
    String fraction = parts.group("fraction");
    return LocalTime.of(
        half == null ? hour : hour % 12 + (half.equalsIgnoreCase("PM") ? 12 : 0),
        number(parts.group("minute")),
        number(parts.group("second")),
        fraction == null ? 0 : number(fraction + "0".repeat(9 - fraction.length())));
  }

  private void moveTo(String text) {
    if (!first && text.equals(dateText)) {
      return;
    }
    Matcher yearFirst = YEAR_FIRST.matcher(text);
    Matcher dayFirst = DAY_FIRST.matcher(text);
    boolean known = true;
    if (yearFirst.matches()) {
      date =
          LocalDate.of(
              number(yearFirst.group(1)), number(yearFirst.group(2)), number(yearFirst.group(3)));
    } else if (dayFirst.matches()) {
      int month =
          dayFirst.group(2) != null
              ? number(dayFirst.group(2))
              : MONTHS.indexOf(dayFirst.group(3).toLowerCase(Locale.ROOT)) + 1;
      date = LocalDate.of(number(dayFirst.group(4)), month, number(dayFirst.group(1)));
    } else if (text.isEmpty() || EITHER_ORDER.matcher(text).matches()) {
      known = false;
    } else {
      throw new DateTimeException(text);
    }
    if (!first && !(known && dateIsKnown)) {
      throw new IllegalArgumentException(
          "the time between the dates '"
              + dateText
              + "' and '"
              + text
              + "' is ambiguous; write dates as 2026-03-01");
    }
    first = false;
    dateText = text;
    dateIsKnown = known;
  }

  private static int number(String digits) {
    return Integer.parseInt(digits);
  }
}
