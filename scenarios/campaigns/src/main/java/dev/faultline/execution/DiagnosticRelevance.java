package dev.faultline.execution;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.List;

/** Decides which diagnostics, although true, say nothing about how a run ended. */
public final class DiagnosticRelevance {
  /** With this availability, a run that passed has no losses to explain. */
  private static final double UNHARMED_SHARE = 0.99;

  private DiagnosticRelevance() {}

  /** Returns the errors, and the diagnostics that help to understand the result of their run. */
  public static Diagnostics filter(Diagnostics found, CompletedRun run) {
    return found.except(each -> !isRelevant(each, run));
  }

  private static boolean isRelevant(Diagnostic diagnostic, CompletedRun run) {
    if (CommonDiagnostics.BEYOND_BUDGET.matches(diagnostic)) {
      return lostAvailability(run);
    }
    if (CommonDiagnostics.CLIENTS_BEHIND.matches(diagnostic)
        && ClientLoadDiagnostics.isMinorBlocking(run.result())) {
      return false;
    }
    // The result of such a run is its violation, and not its figures.
    if (run.keepGoing() || !violatesSafety(run)) {
      return true;
    }
    boolean isAboutClients =
        CommonDiagnostics.CLIENTS_BEHIND.matches(diagnostic)
            || CommonDiagnostics.LOAD_TIMEOUT.matches(diagnostic);
    return !isAboutClients && !(run.scenario().system().flaw().isPresent() && isCaveat(diagnostic));
  }

  /** A system with a planted flaw makes no claim that these could weaken. */
  private static boolean isCaveat(Diagnostic diagnostic) {
    return diagnostic.kind() == Diagnostic.Kind.DIFFERENCE
        || (diagnostic.kind() == Diagnostic.Kind.WEAK_EVIDENCE
            && !CommonDiagnostics.COLLECTOR_FAILED.matches(diagnostic)
            && !CommonDiagnostics.OTHER_LEADER.matches(diagnostic));
  }

  /**
   * Returns whether too many stopped servers can explain a result. They do not explain a safety
   * violation, and would seem to excuse it.
   */
  public static boolean lostAvailability(CompletedRun run) {
    RunResult result = run.result();
    return result.verdict() == Verdict.PASS
        ? hasNotableLosses(result.availability().succeeded(), result.availability().due())
        : !violatesSafety(run);
  }

  /**
   * Returns whether a run that passed with these numbers of operations {@link #lostAvailability}.
   */
  public static boolean hasNotableLosses(long succeeded, long due) {
    return due > 0 && (double) succeeded / (double) due < UNHARMED_SHARE;
  }

  private static boolean violatesSafety(CompletedRun run) {
    List<Violation> violations = run.result().violations();
    return !violations.isEmpty()
        && violations.stream().allMatch(each -> isSafetyCheck(each.check(), run.scenario()));
  }

  /** Returns whether a check is an invariant or a consistency model, and not liveness or a gate. */
  public static boolean isSafetyCheck(String check, Scenario scenario) {
    return (check.contains("/") || ConsistencyModel.named(check).isPresent())
        && scenario.thresholds().stream().map(Validation::name).noneMatch(check::equals);
  }
}
