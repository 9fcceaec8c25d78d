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
 * @param severity of two with the same verdict, the greater is the worse
 * @param isLowerBound is the figure that of operations which were not awaited to their end?
 */
record GateReading(
    Verdict verdict, long operations, double severity, String words, boolean isLowerBound) {
  GateReading(Verdict verdict, long operations, double severity, String words) {
    this(verdict, operations, severity, words, false);
  }

  GateReading saying(String other) {
    return new GateReading(verdict, operations, severity, other, isLowerBound);
  }

  GateReading undecided(String why) {
    return new GateReading(
        Verdict.UNDECIDED, operations, severity, words + ", but " + why, isLowerBound);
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
    return new GateReading(
        verdict == Verdict.PASS ? Verdict.UNDECIDED : verdict,
        operations,
        severity,
        words + ", " + neverStarted + " never started because " + cause,
        isLowerBound);
  }

  Validation.Judgement judgement(String check, String expected, Ending ending) {
    return verdict == Verdict.UNDECIDED
        ? Measured.nothing(words)
        : Measured.judgement(check, verdict == Verdict.PASS, operations, words, expected, ending);
  }
}
