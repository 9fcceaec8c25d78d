package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.RunMeasurements;

/**
 * The availability or latency that a gate measured on a set of operations.
 *
 * @param figure the measured value: a share in [0, 1], or nanoseconds
 * @param severity ranks measurements with the same verdict; greater is worse
 * @param isLowerBound whether unanswered operations could have made the value greater
 */
record SloGateMeasurement(
    Verdict verdict,
    long operations,
    double figure,
    double severity,
    String words,
    boolean isLowerBound) {
  /** Creates a measurement with a verdict and a description, but no numeric value. */
  SloGateMeasurement(Verdict verdict, long operations, String words) {
    this(verdict, operations, 0, 0, words, false);
  }

  SloGateMeasurement withText(String other) {
    return with(verdict, other);
  }

  SloGateMeasurement undecided(String why) {
    return with(Verdict.UNDECIDED, words + ", but " + why);
  }

  private SloGateMeasurement with(Verdict otherVerdict, String otherWords) {
    return new SloGateMeasurement(
        otherVerdict, operations, figure, severity, otherWords, isLowerBound);
  }

  /** Mentions the operations that never started. */
  SloGateMeasurement withUnstarted(OperationStats stats, RunMeasurements readings) {
    long neverStarted = stats.counts().of(OperationClass.NEVER_STARTED);
    if (neverStarted == 0) {
      return this;
    }
    String cause =
        readings.saturated().isPresent() ? "the system is saturated" : "their clients were busy";
    return withText(words + ", " + neverStarted + " never started because " + cause);
  }

  Validation.Judgement judgement(String check, String expected, Ending ending) {
    return verdict == Verdict.UNDECIDED
        ? ThresholdResultBuilder.undecided(words)
        : ThresholdResultBuilder.judgement(
            check, verdict == Verdict.PASS, operations, words, expected, ending);
  }
}
