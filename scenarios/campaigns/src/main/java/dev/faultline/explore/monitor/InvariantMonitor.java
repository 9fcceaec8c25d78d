package dev.faultline.explore.monitor;

import dev.faultline.check.CheckResult;
import dev.faultline.check.CheckerBackedInvariant;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.explore.model.OperationFact;
import dev.faultline.trace.Fact;
import dev.faultline.trace.FaultStarted;
import dev.faultline.values.IgnoredInStateHash;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** One invariant, or all that share a checker. The number of an event is also its time. */
final class InvariantMonitor implements Monitor {
  private final List<Invariant> invariants;
  @IgnoredInStateHash private final InvariantRunner runner;

  /** Keeps the initial state apart, in which nothing counts as evaluated. */
  @SuppressWarnings("UnusedVariable") // The state hash reads it.
  private boolean hasSeenFacts;

  private boolean isAtRest;

  /**
   * The hash ignores how often a property was evaluated, but its result depends on whether it was.
   */
  private final boolean[] wasEvaluated;

  InvariantMonitor(List<Invariant> invariants) {
    this.invariants = invariants;
    this.runner = new InvariantRunner(invariants);
    this.wasEvaluated = new boolean[invariants.size()];
  }

  @Override
  public boolean observes(Fact fact) {
    return invariants.stream()
        .flatMap(invariant -> invariant.observes().stream())
        .anyMatch(wanted ->
            !(fact instanceof OperationFact) && FaultStarted.isObserved(wanted, fact.getClass()));
  }

  @Override
  public void on(Fact fact, NodeId node, long event) {
    hasSeenFacts = true;
    runner.on(fact, node, event, event);
    for (int i = 0; i < wasEvaluated.length; i++) {
      wasEvaluated[i] =
          InvariantWithIdleOverride.unwrap(invariants.get(i))
                  instanceof CheckerBackedInvariant shared
              && shared.evaluations() > 0;
    }
  }

  @Override
  public void atRest(long event) {
    isAtRest = true;
    runner.atRest(event, event);
  }

  @Override
  public boolean seesEvents() {
    return true;
  }

  @Override
  public Optional<String> judge(SearchCoverage coverage) {
    for (CheckResult result : runner.results()) {
      if (result.verdict() == Verdict.UNDECIDED) {
        noteIfGivenUp(result, coverage);
      } else if (result.verdict() == Verdict.PASS && result.why().isPresent()) {
        coverage.noteWaived(result.name(), result.why().get());
      } else {
        coverage.noteEvaluated(result.name());
      }
    }
    return runner.violations().stream().findFirst().map(Violation::check);
  }

  /**
   * Before quiescence, a check that gives up may only be waiting for more facts, and a check of the
   * quiescent state has no status yet.
   */
  private void noteIfGivenUp(CheckResult result, SearchCoverage coverage) {
    String why = result.why().orElse("it gave up");
    if (result.evaluations() == 0 && why.equals(InvariantRunner.NEVER_EVALUATED)) {
      return;
    }
    if (isAtRest) {
      coverage.noteUndecided(result.name(), why);
    } else if (invariants.stream()
        .anyMatch(invariant -> invariant.name().equals(result.name()) && !invariant.judgesRest())) {
      coverage.noteUndecidedEarly(result.name(), why);
    }
  }
}
