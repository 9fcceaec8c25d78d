package dev.faultline.scenario;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.simulation.RunResult;
import java.util.Optional;
import org.apiguardian.api.API;

/** How a run is expected to end. */
@API(status = API.Status.STABLE)
public sealed interface Expectation {
  /** Did the run end this way? */
  boolean metBy(RunResult result);

  /** Would an invariant end the run at the cause, before the rule breaks that is to be broken? */
  default boolean isForestalledBy(Invariant invariant) {
    return false;
  }

  /** All checks were made and held. */
  record Pass() implements Expectation {
    @Override
    public boolean metBy(RunResult result) {
      return result.verdict() == Verdict.PASS;
    }
  }

  /** The run decides nothing. */
  record Undecided() implements Expectation {
    @Override
    public boolean metBy(RunResult result) {
      return result.verdict() == Verdict.UNDECIDED;
    }
  }

  /**
   * A rule is broken.
   *
   * @param check which rule; empty for any
   */
  record Broken(Optional<String> check) implements Expectation {
    @Override
    public boolean metBy(RunResult result) {
      return result.violations().stream().map(Violation::check).anyMatch(this::covers);
    }

    @Override
    public boolean isForestalledBy(Invariant invariant) {
      return invariant.seesCause() && !covers(invariant.name());
    }

    /** Is this the rule that is to be broken? */
    public boolean covers(String broken) {
      return check.isEmpty() || check.get().equals(broken);
    }
  }
}
