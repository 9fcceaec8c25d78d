package dev.faultline.scenario;

import dev.faultline.check.Verdict;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.About;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Regression metadata: marks a scenario that reproduces a bug found by a campaign. The scenario
 * tests for that bug as long as its run still reports the witness facts.
 *
 * @param witness the facts that lead to the bug; the last one must not occur
 */
@API(status = API.Status.STABLE)
public record Found(
    @About("The check that was broken.") String check,
    @About("The program in which it was broken.") String version,
    @About(
            "The facts that lead to the contradiction, in order and in words; a run that misses any"
                + " but the last is undecided.")
        List<String> witness) {
  /** The name of the check that verifies that a run still reports the witness facts. */
  public static final String WITNESS = "witness";

  public Found {
    witness = List.copyOf(witness);
  }

  /** Returns whether a run missed the facts that lead to the bug, and so no longer tests for it. */
  public static boolean isMissedBy(RunResult result) {
    return result.checks().stream()
        .anyMatch(check -> check.name().equals(WITNESS) && check.verdict() == Verdict.UNDECIDED);
  }
}
