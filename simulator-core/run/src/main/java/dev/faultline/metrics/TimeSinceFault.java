package dev.faultline.metrics;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * A time to detect or to recover, measured from the start of a fault.
 *
 * @param nanos virtual nanoseconds; for an event that did not occur, how long it was awaited
 */
public record TimeSinceFault(Kind kind, long nanos) {
  public static final TimeSinceFault UNTOLD = new TimeSinceFault(Kind.UNTOLD, 0);
  public static final TimeSinceFault NO_DIP = new TimeSinceFault(Kind.NO_DIP, 0);

  /** The outcome of the measurement, from least to most severe. */
  public enum Kind {
    /** There is no value: detections are not reported or not needed, or there was no operation. */
    UNTOLD,
    /** The fault caused no service dip, so there was nothing to recover from. */
    NO_DIP,
    /** The detection or recovery happened, and the time to it was measured. */
    MEASURED,
    /** Service was not back when the next fault began, or the run was stopped. */
    CUT_SHORT,
    /** No node detected the fault. */
    UNNOTICED,
    /** Service was not back at the end of the fault phase. */
    NEVER;

    /** Returns the label used in results, such as {@code no dip}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public static TimeSinceFault took(long nanos) {
    return new TimeSinceFault(Kind.MEASURED, nanos);
  }

  /** Returns the time in nanoseconds if the detection or recovery happened. */
  public Optional<Long> measured() {
    return kind == Kind.MEASURED ? Optional.of(nanos) : Optional.empty();
  }

  /** Returns whether the detection or recovery was expected but did not happen. */
  public boolean stayedOut() {
    return kind.compareTo(Kind.MEASURED) > 0;
  }

  /**
   * Returns the worst of these times: a detection or recovery that never happened if there is one,
   * otherwise the longest.
   */
  public static TimeSinceFault worst(Stream<TimeSinceFault> times) {
    return times
        .max(
            Comparator.comparing(
                    (TimeSinceFault time) -> time.stayedOut() && time.kind != Kind.CUT_SHORT)
                .thenComparingLong(TimeSinceFault::nanos)
                .thenComparing(TimeSinceFault::kind))
        .orElse(UNTOLD);
  }

  /** Formats the time for a table cell, using the given formatter for nanoseconds. */
  public String describe(LongFunction<String> duration) {
    return switch (kind) {
      case UNTOLD -> "-";
      case MEASURED -> duration.apply(nanos);
      case CUT_SHORT -> "> " + duration.apply(nanos);
      case NO_DIP, UNNOTICED, NEVER -> kind.word();
    };
  }
}
