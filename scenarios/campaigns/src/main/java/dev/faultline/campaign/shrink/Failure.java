package dev.faultline.campaign.shrink;

import dev.faultline.campaign.Shape;
import dev.faultline.check.Standstill;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;

/**
 * Which failure is made small: the first broken check of a run, and what else tells two bugs apart
 * that break the same check.
 *
 * @param shape what was thrown and where, or which facts contradict each other in which way, as
 *     campaigns group failures; empty for any
 * @param standstill what goes on while nothing gets done; empty for anything
 * @param needsRecovery is it found out in the calm after the faults?
 */
record Failure(String check, String shape, Optional<Standstill> standstill, boolean needsRecovery) {
  /** The check that clients make progress after the faults. */
  static final String LIVENESS = "liveness";

  /** The failure of a run; empty when nothing was broken. */
  static Optional<Failure> of(RunResult result) {
    return result.violations().stream().findFirst().map(Failure::of);
  }

  private static Failure of(Violation violation) {
    return new Failure(
        violation.check(), shape(violation), violation.standstill(), violation.needsRecovery());
  }

  /** Of a history that nothing explains, the operations that tell so may be any. */
  private static String shape(Violation violation) {
    return violation.stack().isEmpty() && violation.evidence().isEmpty()
        ? ""
        : Shape.of(violation).text();
  }

  /** Any failure of a check of a scenario. */
  static Failure of(String check, PreparedRun run) {
    boolean atRest =
        run.invariants().stream().anyMatch(rule -> rule.name().equals(check) && rule.judgesRest());
    return new Failure(check, "", Optional.empty(), atRest || check.equals(LIVENESS));
  }

  /**
   * Does a run fail in the same way?
   *
   * @param servers how many there are in it
   */
  boolean isMetBy(RunResult result, int servers) {
    return of(result)
        .filter(other -> check.equals(other.check))
        .filter(other -> shape.isEmpty() || shape.equals(other.shape))
        .filter(other -> isStuckLike(other, servers))
        .isPresent();
  }

  private boolean isStuckLike(Failure other, int servers) {
    return standstill.isEmpty()
        || other.standstill.isEmpty()
        || (servers == 1
            ? standstill.get().isLedLike(other.standstill.get())
            : standstill.get().isLike(other.standstill.get()));
  }

  /** The checks of a scenario that are needed to find it. */
  List<Check> among(Scenario scenario) {
    if (check.equals("linearizable")) {
      return List.of(new Check.Linearizable());
    }
    if (check.contains("/")) {
      return List.of(new Check.Rule(check));
    }
    List<Check> limits =
        scenario.checks().stream()
            .filter(
                each -> each instanceof Check.Limit limit && limit.threshold().name().equals(check))
            .toList();
    return limits.isEmpty() ? scenario.checks() : limits;
  }
}
