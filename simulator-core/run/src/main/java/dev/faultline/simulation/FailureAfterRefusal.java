package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.node.RefusedRequests;
import dev.faultline.node.RunScopedState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Marks a run that failed after a stand-in had refused a request. It is undecided, because the
 * system may be correct with the real server.
 *
 * @param remedy empty if there is none
 */
public record FailureAfterRefusal(String remedy) {
  static final String REASON =
      "the run failed after a stand-in had refused a request that the real server may accept";

  /** Returns one sentence with the reason and the remedy. */
  public String describe() {
    return remedy.isEmpty() ? REASON : REASON + "; " + remedy;
  }

  /** Call this at the end of the fault phase. */
  static void limitRetries(Simulation run) {
    boolean hasWorked = run.workload() == null || run.hasSuccessfulOperation();
    refusals(run).ifPresent(refusals -> refusals.limitRetries(hasWorked));
  }

  /** Judges a run that has ended. A violation that precedes the first refusal stands. */
  static Optional<FailureAfterRefusal> of(Simulation run, boolean isViolated) {
    long failedAt =
        run.violations().stream().mapToLong(Violation::time).min().orElse(run.engine().now());
    return refusals(run)
        .filter(refusals -> isViolated || refusals.hasEndedRun())
        .filter(refusals -> refusals.mayExplainFailureAt(failedAt))
        .map(refusals -> new FailureAfterRefusal(refusals.remedy()));
  }

  /** Returns the result of a check as it counts in such a run. */
  static CheckResult withoutViolation(CheckResult check) {
    return check.verdict() == Verdict.VIOLATION
        ? new CheckResult(
            check.name(),
            Verdict.UNDECIDED,
            check.evaluations(),
            check.why(),
            check.worst(),
            check.warnings())
        : check;
  }

  /** Keeps the violations visible in the diagnosis, since the refusal may have been harmless. */
  static String cite(List<Violation> violations) {
    return violations.stream()
        .limit(1)
        .map(first -> "the failure (" + first.check() + ")\n  " + first.message() + "\n")
        .collect(Collectors.joining());
  }

  private static Optional<RefusedRequests> refusals(Simulation run) {
    return RunScopedState.find(run.world(), RefusedRequests.class);
  }
}
