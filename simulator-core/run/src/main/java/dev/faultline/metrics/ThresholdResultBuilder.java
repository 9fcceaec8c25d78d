package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds the results of threshold checks. Their numbers are in the syntax of scenarios. */
public final class ThresholdResultBuilder {
  static final String NO_RECOVERY_TIME =
      "recovery times are not measured for long operations; gate their latency instead";

  private ThresholdResultBuilder() {}

  public static Judgement undecided(String why) {
    return new Judgement(Verdict.UNDECIDED, 0, Optional.of(why), Optional.empty());
  }

  /** Makes a pass undecided if there is a reason, which names the evidence that is missing. */
  static Judgement undecidedIf(Judgement judgement, Supplier<Optional<String>> reason) {
    return judgement.verdict() != Verdict.PASS
        ? judgement
        : reason
            .get()
            .map(why -> undecided(judgement.why().orElseThrow() + ", but " + why))
            .orElse(judgement);
  }

  /** Returns the phrase " after the warm-up" if the run has one. */
  static String afterWarmUp(Ending ending) {
    return ending.readings().period().from() > 0 ? " after the warm-up" : "";
  }

  /** Says how a gate counts the operations after the warm-up that never started, if any. */
  static Optional<String> unstarted(Ending ending, String countedAs) {
    long count = ClientStatistics.of(ending).neverStarted();
    return count == 0
        ? Optional.empty()
        : Optional.of(
            NumberFormats.count(count, "operation") + " that never started counted " + countedAs);
  }

  /** Returns a pass or a violation with the description of the measured value. */
  public static Judgement judgement(
      String check, boolean met, long evaluations, String measured, String expected, Ending end) {
    if (met) {
      return new Judgement(Verdict.PASS, evaluations, Optional.of(measured), Optional.empty());
    }
    String message = measured + ", expected " + expected;
    Violation violation =
        new Violation(check, message, end.end(), Violation.AT_THE_END, List.of(), Optional.empty());
    return new Judgement(
        Verdict.VIOLATION, evaluations, Optional.of(message), Optional.of(violation));
  }

  /** Formats {@code part / whole} as a percentage, rounded down so 94.999 % never reads as 95 %. */
  public static String share(long part, long whole) {
    return NumberFormats.compact(NumberFormats.percent((double) part / whole, Rounding.DOWN));
  }

  /** Formats a quotient with at most two decimals, never rounded up. */
  public static String decimal(long dividend, long divisor) {
    return BigDecimal.valueOf(dividend)
        .divide(BigDecimal.valueOf(divisor), 2, RoundingMode.DOWN)
        .stripTrailingZeros()
        .toPlainString();
  }

  public static String span(long from, long to) {
    return time(from) + ".." + time(to);
  }

  /** Formats a time, truncated to microseconds from one millisecond on. */
  public static String time(long nanos) {
    return Durations.format(nanos < 1_000_000 ? nanos : nanos - nanos % 1_000);
  }
}
