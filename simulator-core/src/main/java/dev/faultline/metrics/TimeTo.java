package dev.faultline.metrics;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * How long after the beginning of a fault it was detected, or service was back.
 *
 * @param nanos virtual; of what did not come, for how long it was awaited
 */
@API(status = API.Status.STABLE)
public record TimeTo(Kind kind, long nanos) {
  public static final TimeTo UNTOLD = new TimeTo(Kind.UNTOLD, 0);
  public static final TimeTo NO_DIP = new TimeTo(Kind.NO_DIP, 0);

  /** What is known; from harmless to grave. */
  public enum Kind {
    /** The system reports no detections, an order needed none, or no operation was due. */
    UNTOLD,
    /** There was nothing to recover from. */
    NO_DIP,
    /** It came after this time. */
    MEASURED,
    /** Service was not back when the next fault began, or the run was stopped. */
    CUT_SHORT,
    /** No node detected the fault. */
    UNNOTICED,
    /** Service was not back at the end of the fault phase. */
    NEVER;

    /** As results write it: {@code no dip}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  static TimeTo took(long nanos) {
    return new TimeTo(Kind.MEASURED, nanos);
  }

  /** The time, if it came. */
  public Optional<Long> measured() {
    return kind == Kind.MEASURED ? Optional.of(nanos) : Optional.empty();
  }

  /** Was it awaited in vain? */
  public boolean stayedOut() {
    return kind.compareTo(Kind.MEASURED) > 0;
  }

  /** The longest, unless one was awaited in vain to the end. */
  public static TimeTo worst(Stream<TimeTo> times) {
    return times
        .max(
            Comparator.comparing((TimeTo time) -> time.stayedOut() && time.kind != Kind.CUT_SHORT)
                .thenComparingLong(TimeTo::nanos)
                .thenComparing(TimeTo::kind))
        .orElse(UNTOLD);
  }

  /** For a cell of a table, with nanoseconds written by this. */
  public String inWords(LongFunction<String> duration) {
    return switch (kind) {
      case UNTOLD -> "-";
      case MEASURED -> duration.apply(nanos);
      case CUT_SHORT -> "> " + duration.apply(nanos);
      case NO_DIP, UNNOTICED, NEVER -> kind.word();
    };
  }
}
