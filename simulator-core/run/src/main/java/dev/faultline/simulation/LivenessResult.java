package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.StalledSystemState;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import java.util.List;
import java.util.Optional;

/** The verdict of the liveness check, its reason and, if progress stalled, a diagnosis. */
record LivenessResult(
    Verdict verdict, ViolationMessage why, Optional<StalledSystemState> standstill) {
  static final String NAME = "liveness";

  LivenessResult(Verdict verdict, String why) {
    this(verdict, ViolationMessage.of("%s", why), Optional.empty());
  }

  static LivenessResult violated(ViolationMessage why, Optional<StalledSystemState> standstill) {
    return new LivenessResult(Verdict.VIOLATION, why, standstill);
  }

  CheckResult asCheck() {
    return new CheckResult(
        NAME, verdict, verdict == Verdict.UNDECIDED ? 0 : 1, Optional.of(why.text()));
  }

  Violation asViolation(long time, long event) {
    return new Violation(
            NAME,
            ViolationMessage.ofText(""),
            time,
            event,
            List.of(),
            Optional.empty(),
            true,
            List.of(),
            standstill,
            Optional.empty())
        .withMessage(why);
  }
}
