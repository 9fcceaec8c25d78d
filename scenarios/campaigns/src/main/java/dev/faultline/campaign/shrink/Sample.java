package dev.faultline.campaign.shrink;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;

/** A scenario and its run, which fails as a rule. */
record Sample(Scenario scenario, RunResult result) {
  /** What is wrong. */
  Violation violation() {
    return result.violations().getFirst();
  }

  /** When it showed, or else when the run was over, virtual nanoseconds. */
  long shows() {
    return result.violations().isEmpty() ? result.end() : violation().time();
  }

  /** Was a rule broken in the recovery? */
  boolean breaksLate() {
    return !violation().needsRecovery() && shows() >= scenario.duration().toNanos();
  }

  /**
   * Until when there are steps that lead to the violation, virtual nanoseconds: an operation that
   * was answered wrongly in the recovery takes steps of the recovery. Where nothing gets done any
   * more, all that leads to it has happened when the recovery begins; each delivery of the recovery
   * can be lost, and still nothing gets done. So it is with what is left when the system rests.
   */
  long stepsEnd() {
    return violation().needsRecovery() ? scenario.duration().toNanos() - 1 : shows();
  }

  /** How many operations there were, kept or counted. */
  int operations() {
    return result.hasHistory()
        ? result.operations().size()
        : (int) Math.min(Integer.MAX_VALUE, result.traffic().outcomes().total());
  }
}
