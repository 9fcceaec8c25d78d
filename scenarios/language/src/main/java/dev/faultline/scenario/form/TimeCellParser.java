package dev.faultline.scenario.form;

import dev.faultline.scenario.datafile.DataFileTimeUnit;
import dev.faultline.scenario.datafile.NumberParser;
import dev.faultline.scenario.datafile.NumberParser.Amount;
import dev.faultline.scenario.datafile.TimeColumnKind;
import dev.faultline.scenario.datafile.TimestampParser;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Converts the cells of one column to nanoseconds, and records which formats it saw. */
final class TimeCellParser {
  /**
   * The smallest plausible Unix timestamp in seconds (2001). The range up to 2100 is narrow enough
   * that a timestamp's magnitude reveals its unit.
   */
  private static final BigDecimal EPOCH_FROM = new BigDecimal("1e9");

  private static final BigDecimal EPOCH_TO = new BigDecimal("4.1e9");
  private static final List<DataFileTimeUnit> EPOCH_UNITS =
      List.of(DataFileTimeUnit.S, DataFileTimeUnit.MS, DataFileTimeUnit.US, DataFileTimeUnit.NS);

  /** Spreadsheets round long numbers to this many digits, and save the rounded value. */
  private static final int ROUNDED_DIGITS = 6;

  private static final Pattern UPSTREAM_TIMES = Pattern.compile("\\d++\\.\\d{3}(,$|(,| :) [-\\d])");

  private final TimeColumnKind kind;
  private final ColumnSelection selection;
  private final NumberParser numbers;
  private final TimestampParser timestamps = new TimestampParser();
  private Optional<DataFileTimeUnit> plainUnit = Optional.empty();
  private boolean ownUnits;
  private boolean dates;

  TimeCellParser(TimeColumnKind kind, ColumnSelection selection, NumberParser numbers) {
    this.kind = kind;
    this.selection = selection;
    this.numbers = numbers;
  }

  /** Converts the next cell, or throws {@link IllegalArgumentException} if it is no time. */
  long nanos(String cell) {
    OptionalLong timestamp =
        kind == TimeColumnKind.ARRIVALS ? timestamps.read(cell) : OptionalLong.empty();
    if (timestamp.isPresent()) {
      dates = true;
      return timestamp.getAsLong();
    }
    Amount amount = numbers.read(cell).orElseThrow(() -> unreadable(cell, adviceOnList(cell)));
    if (amount.unit().isPresent()) {
      ownUnits = true;
      return amount.unit().get().toNanos(amount.number());
    }
    Optional<DataFileTimeUnit> epoch = epochUnit(amount.number());
    if (epoch.isPresent()
        && amount.number().scale() < 0
        && amount.number().precision() <= ROUNDED_DIGITS
        && selection.unit().orElse(epoch.get()) == epoch.get()) {
      throw unreadable(cell, ", a timestamp that was rounded; use the original file");
    }
    Optional<DataFileTimeUnit> unit = selection.unit().or(() -> epoch);
    if (unit.isEmpty() || (plainUnit.isPresent() && !plainUnit.equals(unit))) {
      throw unreadable(cell, "; add the key 'unit' beside 'file', such as 'unit: ms'");
    }
    plainUnit = unit;
    return unit.get().toNanos(amount.number());
  }

  private static String adviceOnList(String cell) {
    return UPSTREAM_TIMES.matcher(cell).lookingAt()
        ? "; nginx lists a time for each upstream attempt: use $request_time"
        : "";
  }

  private Optional<DataFileTimeUnit> epochUnit(BigDecimal number) {
    for (int i = 0; kind == TimeColumnKind.ARRIVALS && i < EPOCH_UNITS.size(); i++) {
      BigDecimal seconds = number.scaleByPowerOfTen(-3 * i);
      if (seconds.compareTo(EPOCH_FROM) >= 0 && seconds.compareTo(EPOCH_TO) < 0) {
        return Optional.of(EPOCH_UNITS.get(i));
      }
    }
    return Optional.empty();
  }

  private IllegalArgumentException unreadable(String cell, String advice) {
    return new IllegalArgumentException(
        (kind == TimeColumnKind.ARRIVALS
                ? "expected a time such as 1.5s or 2026-03-01T12:00:01.5Z"
                : "expected a duration with a unit such as 150ms, 2s or 1m")
            + (selection.columns().count() > 1 ? " in " + selection.columnName() : "")
            + ", got "
            + (cell.isEmpty() ? "nothing" : "'" + cell + "'")
            + advice);
  }

  boolean lackDates() {
    return timestamps.lackDates();
  }

  boolean hadPlainNumbers() {
    return plainUnit.isPresent();
  }

  /** Describes how the cells were read, for messages. */
  String description() {
    List<String> ways = new ArrayList<>();
    plainUnit.ifPresent(unit -> ways.add("in " + unit));
    if (ownUnits) {
      ways.add("with units of their own");
    }
    if (dates) {
      ways.add(lackDates() ? "as times of day" : "as dates and times");
    }
    return String.join(" or ", ways);
  }
}
