package dev.faultline.campaign.shrink;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;

/** A scenario and the result of its run, which normally fails. */
record ScenarioWithResult(Scenario scenario, RunResult result) {
  Violation violation() {
    return result.violations().getFirst();
  }

  /** Returns the time of the violation, or else of the run's end, in virtual nanoseconds. */
  long shows() {
    return result.violations().isEmpty() ? result.end() : violation().time();
  }

  /** Returns whether a safety check was violated only in the recovery phase. */
  boolean failsInRecovery() {
    return !violation().needsRecovery() && shows() >= scenario.duration().toNanos();
  }

  /**
   * Returns the time of the last step that can contribute to the violation, in virtual nanoseconds.
   * That is normally the time of the violation, even for a wrong response in the recovery phase.
   * For a stall or a wrong quiescent state it is the end of the fault phase, because all causes
   * precede the recovery phase.
   */
  long stepsEnd() {
    return violation().needsRecovery() ? scenario.duration().toNanos() - 1 : shows();
  }

  /** Returns the number of operations, whether the run stored or only counted them. */
  int operations() {
    return result.hasHistory()
        ? result.operations().size()
        : (int) Math.min(Integer.MAX_VALUE, result.traffic().outcomes().total());
  }
}
