package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Readings;

/**
 * What a gate on availability or latency measured of a set of operations.
 *
 * @param figure what was judged: a share in [0, 1], or nanoseconds
 * @param severity of two with the same verdict, the greater is the worse
 * @param isLowerBound is the figure that of operations which were not awaited to their end?
 */
record GateReading(
    Verdict verdict,
    long operations,
    double figure,
    double severity,
    String words,
    boolean isLowerBound) {
  /** One that has no single figure. */
  GateReading(Verdict verdict, long operations, String words) {
    this(verdict, operations, 0, 0, words, false);
  }

  GateReading saying(String other) {
    return with(verdict, other);
  }

  GateReading undecided(String why) {
    return with(Verdict.UNDECIDED, words + ", but " + why);
  }

  private GateReading with(Verdict otherVerdict, String otherWords) {
    return new GateReading(otherVerdict, operations, figure, severity, otherWords, isLowerBound);
  }

  /** A gate passes only on load that was really applied. */
  GateReading onAppliedLoad(OperationStats stats, Readings readings) {
    return onStartedLoad(stats, readings).onLiveClients(stats);
  }

  GateReading onLiveClients(OperationStats stats) {
    long died = stats.counts().of(OperationClass.CLIENT_DIED);
    return verdict == Verdict.PASS && died > stats.counts().counted()
        ? undecided(died + " more were lost with their clients")
        : this;
  }

  GateReading onStartedLoad(OperationStats stats, Readings readings) {
    long neverStarted = stats.counts().of(OperationClass.NEVER_STARTED);
    if (neverStarted == 0) {
      return this;
    }
    String cause =
        readings.saturated().isPresent() ? "the system is saturated" : "their clients were busy";
    return with(
        verdict == Verdict.PASS ? Verdict.UNDECIDED : verdict,
        words + ", " + neverStarted + " never started because " + cause);
  }

  Validation.Judgement judgement(String check, String expected, Ending ending) {
    return verdict == Verdict.UNDECIDED
        ? Measured.nothing(words)
        : Measured.judgement(check, verdict == Verdict.PASS, operations, words, expected, ending);
  }
}
