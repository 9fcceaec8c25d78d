package dev.faultline.scenario.form;

import dev.faultline.random.Distribution;
import dev.faultline.values.Durations;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Collects arrivals as logs have them: times after the start, or timestamps, which count from the
 * first.
 */
final class ArrivalLog {
  /** So many fit into a recording. */
  private static final int MOST_TIMES = 1_000_000;

  /** No run lasts so long: a later time is one since 1970. */
  private static final Duration TIMESTAMPS_FROM = Duration.ofDays(3650);

  private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-");
  private static final Pattern NUMBER =
      Pattern.compile("[0-9]{0,19}\\.?[0-9]{1,19}([eE][+-]?[0-9]{1,2})?");
  private static final DateTimeFormatter ISO =
      DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneOffset.UTC);

  private final List<Duration> times = new ArrayList<>();
  private Duration origin = Duration.ZERO;
  private String last = "the start";

  /**
   * Takes the next one.
   *
   * @param unit of plain numbers; empty for none
   * @throws IllegalArgumentException when it is no time, comes too early, or is one too many
   */
  void add(String text, String unit) {
    if (times.size() == MOST_TIMES) {
      throw new IllegalArgumentException("expected at most a million times, got more");
    }
    Duration read = parse(text, unit);
    if (times.isEmpty() && read.compareTo(TIMESTAMPS_FROM) > 0) {
      origin = read;
    }
    Duration time = read.minus(origin);
    if (time.compareTo(times.isEmpty() ? Duration.ZERO : times.getLast()) < 0) {
      throw new IllegalArgumentException(
          "expected times in ascending order, got " + text + " after " + last);
    }
    if (time.toNanos() > Distribution.MAX_NANOS) {
      throw new IllegalArgumentException("expected a time within 1000h of the start, got " + text);
    }
    times.add(time);
    last = text;
  }

  List<Duration> times() {
    return times;
  }

  private static Duration parse(String text, String unit) {
    try {
      if (DATE.matcher(text).lookingAt()) {
        return Duration.ofNanos(
            Duration.between(Instant.EPOCH, ISO.parse(text.replace(' ', 'T'), Instant::from))
                .toNanos());
      }
      if (!unit.isEmpty() && NUMBER.matcher(text).matches()) {
        BigDecimal nanos =
            new BigDecimal(text).multiply(BigDecimal.valueOf(Durations.parseNanos("1" + unit)));
        return Duration.ofNanos(nanos.toBigInteger().longValueExact());
      }
      return Durations.parse(text);
    } catch (DateTimeException | ArithmeticException | IllegalArgumentException unreadable) {
      throw new IllegalArgumentException(
          "expected a time such as 1.5s or 2026-03-01T12:00:01.5Z, or a number below a heading such as 'time (ms)', got '"
              + text
              + "'",
          unreadable);
    }
  }
}
