package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Standstill;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import java.util.List;
import java.util.Optional;

/** The verdict of the liveness check, its reason and, if progress stalled, a diagnosis. */
record LivenessResult(Verdict verdict, String why, Optional<Standstill> standstill) {
  static final String NAME = "liveness";

  LivenessResult(Verdict verdict, String why) {
    this(verdict, why, Optional.empty());
  }

  CheckResult asCheck() {
    return new CheckResult(NAME, verdict, verdict == Verdict.UNDECIDED ? 0 : 1, Optional.of(why));
  }

  Violation asViolation(long time, long event) {
    return new Violation(
        NAME, why, time, event, List.of(), Optional.empty(), true, List.of(), standstill);
  }
}
