package dev.faultline.scenario;

import dev.faultline.check.Verdict;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.About;
import java.util.List;

/**
 * Regression metadata: marks a scenario that reproduces a bug found by a campaign. The scenario
 * tests for that bug as long as its run still reports the witness facts.
 *
 * @param witness the facts that lead to the bug; the last one must not occur
 */
public record Found(
    @About("The check that was violated.") String check,
    @About("The Faultline version in which the violation was found.") String version,
    @About(
            "The facts that lead to the violation, in order and as text; a run that misses any but the last is undecided.")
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
