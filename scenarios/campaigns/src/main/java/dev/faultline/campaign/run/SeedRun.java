package dev.faultline.campaign.run;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * One run of a campaign: its scenario and its result.
 *
 * @param scenario the scenario exactly as it was run, with its seed
 * @param census how often each kind of fact was reported, and which coverage goals were reached
 */
@API(status = API.Status.STABLE)
public record SeedRun(Scenario scenario, RunResult result, FactCounts census) {
  /** The seed of the run. */
  public long seed() {
    return result.seed();
  }

  /** Returns whether a check was violated. */
  public boolean failed() {
    return result.verdict() == Verdict.VIOLATION;
  }

  /**
   * Returns the outcome of the seed. A check that evaluated nothing does not make it undecided,
   * because a campaign assesses coverage over all seeds.
   */
  public SeedOutcome outcome() {
    if (failed()) {
      return SeedOutcome.FAILED;
    }
    if (result.verdict() == Verdict.PASS) {
      return SeedOutcome.PASSED;
    }
    boolean idle = result.undecided().contains(RunResult.NOTHING_SUCCEEDED);
    if (result.undecided().size() > (idle ? 1 : 0)
        || result.checks().stream().anyMatch(SeedRun::gaveUp)) {
      return SeedOutcome.UNDECIDED;
    }
    return idle ? SeedOutcome.IDLE : SeedOutcome.PASSED;
  }

  /** Returns whether a check evaluated something but reached no verdict. */
  public static boolean gaveUp(CheckResult check) {
    return check.verdict() == Verdict.UNDECIDED && check.evaluations() > 0;
  }

  /** Returns the first violation. */
  public Optional<Violation> violation() {
    return result.violations().stream().findFirst();
  }
}
