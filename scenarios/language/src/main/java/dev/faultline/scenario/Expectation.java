package dev.faultline.scenario;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.simulation.RunResult;
import java.util.Optional;

/** The expected verdict of a run. */
public sealed interface Expectation {
  /** Returns whether the run ended as expected. */
  boolean metBy(RunResult result);

  /**
   * Returns whether the invariant must be skipped so that the expected violation can occur: it
   * detects a root cause, and would end the run earlier.
   */
  default boolean isForestalledBy(Invariant invariant) {
    return false;
  }

  /** Returns this expectation in scenario syntax. */
  default String describe() {
    return switch (this) {
      case Pass pass -> "pass";
      case Undecided undecided -> "undecided";
      case Broken(Optional<String> check) ->
          check.map(name -> "violation: " + name).orElse("violation");
    };
  }

  /** All checks were evaluated and passed. */
  record Pass() implements Expectation {
    @Override
    public boolean metBy(RunResult result) {
      return result.verdict() == Verdict.PASS;
    }
  }

  /** The verdict is undecided. */
  record Undecided() implements Expectation {
    @Override
    public boolean metBy(RunResult result) {
      return result.verdict() == Verdict.UNDECIDED;
    }
  }

  /**
   * A check is violated.
   *
   * @param check its name; empty for any check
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

    /** Returns whether a violation of the named check meets this expectation. */
    public boolean covers(String broken) {
      return check.isEmpty() || check.get().equals(broken);
    }
  }
}
