package dev.faultline.explore;

import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.explore.search.SearchBounds;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Scenario;
import dev.faultline.workload.PlannedOperation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of {@link Explorer}.
 *
 * @param scenario what was searched: its operations are those that the clients invoke
 * @param doubts why it is undecided; empty otherwise
 * @param evaluated the checks that held wherever they applied, and applied somewhere
 * @param neverEvaluated the checks that applied in no state
 * @param skipped the checks that a search cannot evaluate
 * @param unselected the checks of the scenario that the user left out
 * @param excess the assumption of the system about time that the search does not respect
 * @param assumptions what a pass depends on, apart from the bounds
 * @param omitsAdminCommands whether the scenario lists admin commands, which no search issues
 * @param policy that of the scenario as it is written
 */
public record Exploration(
    Scenario scenario,
    SearchBounds bounds,
    SearchResult search,
    Optional<Counterexample> counterexample,
    List<String> doubts,
    List<String> evaluated,
    List<String> neverEvaluated,
    List<String> skipped,
    List<String> unselected,
    List<String> reachedGoals,
    List<String> missedGoals,
    Optional<String> excess,
    List<String> assumptions,
    boolean omitsAdminCommands,
    DiagnosticPolicy policy) {
  public Verdict verdict() {
    return counterexample.isPresent()
        ? Verdict.VIOLATION
        : doubts.isEmpty() ? Verdict.PASS : Verdict.UNDECIDED;
  }

  /** Returns the diagnostics of the search itself, without those of its input. */
  public Diagnostics diagnostics() {
    return new Diagnostics(
        excess.stream()
            .map(assumption ->
                CommonDiagnostics.BROKEN_ASSUMPTION.of(
                    "safety depends on " + assumption + ", which the search ignores"))
            .toList(),
        policy);
  }

  /** Returns how many steps the scenario's own schedule takes before the search starts. */
  public int prefixSteps() {
    return scenario.schedule().map(prefix -> prefix.steps().size()).orElse(0);
  }

  /** Returns the operations that the search invokes, without those of that schedule. */
  public List<PlannedOperation> searchedOperations() {
    int invoked = scenario.schedule().map(prefix -> prefix.invokers().size()).orElse(0);
    return scenario.operations().stream().skip(invoked).toList();
  }

  /** Describes each of those, without its client. */
  public List<String> operations() {
    return searchedOperations().stream().map(StepDescriber::operation).toList();
  }

  /** Returns whether it ended as the scenario expects. An interrupted search never does. */
  public boolean asExpected() {
    return switch (scenario.expect()) {
      case Expectation.Pass pass -> verdict() == Verdict.PASS;
      case Expectation.Undecided undecided ->
          verdict() == Verdict.UNDECIDED && search.end() != SearchResult.End.INTERRUPTED;
      case Expectation.Broken broken ->
          counterexample.filter(found -> broken.covers(found.violation().check())).isPresent();
    };
  }

  /** Returns the search's bound on the chance of a hash collision, rounded up to one digit. */
  public BigDecimal collisionProbability() {
    return BigDecimal.valueOf(Math.min(1, search.collisionProbability()))
        .round(new MathContext(1, RoundingMode.UP));
  }
}
