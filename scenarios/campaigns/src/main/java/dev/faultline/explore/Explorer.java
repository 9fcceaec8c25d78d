package dev.faultline.explore;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.explore.hash.UnhashableStateException;
import dev.faultline.explore.model.ModelSystem;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.monitor.SearchCoverage;
import dev.faultline.explore.search.BreadthFirstSearch;
import dev.faultline.explore.search.SearchBounds;
import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.explore.search.StateSpace;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.GuardedDeployment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Searches all orders of events of a scenario within its bounds, and confirms a violation in the
 * engine.
 */
public final class Explorer {
  private final Protocols protocols;
  private final BoundedScenario bounded;
  private final PreparedRun run;
  private final SelectedChecks checks;
  private final boolean namesChecks;
  private final boolean omitsOperations;
  private final boolean omitsAdminCommands;
  private final DiagnosticPolicy policy;
  private final SimulationStartListener watchdog;

  /**
   * Prepares a search. If the scenario has a schedule, it begins where that ends.
   *
   * @param beyondBudget whether to search a system whose safety depends on timing
   * @throws NotExplorableException if the scenario has no bounds, or cannot be searched
   */
  public Explorer(Scenario scenario, Protocols protocols, boolean beyondBudget) {
    this(scenario, protocols, beyondBudget, List.of(), SimulationStartListener.NONE);
  }

  /**
   * @param only the names of the checks to evaluate; empty for all of the scenario's
   * @param watchdog is told whenever the calling thread runs code of the system
   */
  public Explorer(
      Scenario scenario,
      Protocols protocols,
      boolean beyondBudget,
      List<String> only,
      SimulationStartListener watchdog) {
    Explorability.require(scenario);
    watchdog.onProgress(scenario, Optional.empty());
    this.protocols = protocols;
    this.watchdog = watchdog;
    this.policy = DiagnosticPolicy.in(scenario.extensions());
    this.bounded = BoundedScenario.of(scenario, protocols, watchdog);
    this.omitsAdminCommands =
        scenario.faults().stream().anyMatch(fault -> fault.effect().kind().isAdminCommand());
    this.omitsOperations = scenario.operations().size() > bounded.scenario().operations().size();
    this.run = bounded.scenario().prepare(protocols);
    Explorability.require(scenario, run, beyondBudget);
    bounded.requireNodes(run.settings());
    SelectedChecks all = SelectedChecks.of(bounded.withChecksOf(scenario), protocols);
    requireContract();
    this.namesChecks = !only.isEmpty();
    this.checks = only.isEmpty() ? all : all.only(only);
    watchdog.onIdle();
  }

  /**
   * Checks a system and its settings, without regard to bounds.
   *
   * @throws NotExplorableException if they cannot be searched
   */
  public static void requireExplorable(
      Scenario scenario, Protocols protocols, boolean beyondBudget) {
    Explorability.require(scenario);
    Explorability.require(scenario, scenario.prepareWithoutChecks(protocols), beyondBudget);
  }

  /**
   * Runs the search.
   *
   * @throws NotExplorableException if the protocol turns out to be unsupported
   */
  public Exploration explore(SearchLimits limits, SearchListener listener) {
    return explore(limits, listener, /* skipsIdleSteps= */ true);
  }

  Exploration explore(SearchLimits limits, SearchListener listener, boolean skipsIdleSteps) {
    SearchBounds bounds = bounded.bounds(run.settings(), skipsIdleSteps);
    SearchResult search = search(bounds, limits, listener);
    requireContract();
    boolean hasSchedule = bounded.scenario().schedule().isPresent();
    boolean hasOperations = !bounded.scenario().operations().isEmpty();
    Doubts doubts =
        new Doubts(search, bounds, checks.names(), namesChecks, hasOperations && !hasSchedule);
    // Some systems need no bound above 0, because their nodes send messages when they start.
    boolean isIdle =
        search.states() <= 1
            || (bounds.isZero()
                && !hasOperations
                && !hasSchedule
                && !search.steps().hasDelivered());
    if (search.end() == SearchResult.End.EXHAUSTED && isIdle) {
      throw new NotExplorableException(
          doubts.unknownTimers().stream()
              .findFirst()
              .orElse(
                  "nothing can happen within these bounds; expected operations, timeouts or crashes above 0"));
    }
    Optional<Counterexample> counterexample =
        search
            .violation()
            .flatMap(new CounterexampleBuilder(bounded, checks, protocols, watchdog)::confirm);
    SearchCoverage coverage = search.checks();
    Map<Boolean, List<String>> evaluated =
        checks.names().stream()
            .filter(name -> !coverage.undecided().containsKey(name))
            .collect(Collectors.partitioningBy(coverage::wasEvaluated));
    Map<Boolean, List<String>> reached =
        run.deployment().sometimes().stream()
            .map(Sometimes::name)
            .collect(Collectors.partitioningBy(coverage::wasReached));
    return new Exploration(
        bounded.scenario(),
        bounds,
        search,
        counterexample,
        counterexample.isPresent() ? List.of() : doubts.all(),
        evaluated.getOrDefault(true, List.of()),
        evaluated.getOrDefault(false, List.of()),
        checks.skipped(),
        checks.unselected(),
        reached.getOrDefault(true, List.of()),
        reached.getOrDefault(false, List.of()),
        Explorability.timingAssumption(run.deployment()),
        Assumptions.of(
            bounds,
            run.settings(),
            search,
            checks.invariants().stream().anyMatch(Invariant::judgesRest),
            omitsOperations),
        omitsAdminCommands,
        policy);
  }

  /** A method of the deployment that throws has a harmless fallback, such as no invariants. */
  private void requireContract() {
    GuardedDeployment.violations(run.deployment()).stream()
        .findFirst()
        .ifPresent(violation -> {
          throw new NotExplorableException(violation.headline() + "; run shows where");
        });
  }

  private SearchResult search(SearchBounds bounds, SearchLimits limits, SearchListener listener) {
    try {
      ModelSystem system =
          new ModelSystem(run.deployment(), run.settings(), checks.watched(), this::watched);
      return BreadthFirstSearch.run(
          new StateSpace(system, bounds, checks.monitors(run.deployment(), this::watched)),
          limits,
          listener);
    } catch (UnhashableStateException e) {
      throw new NotExplorableException(e.getMessage());
    }
  }

  /** Between such calls the search runs its own code, which may take long. */
  private <T> T watched(Supplier<T> call) {
    watchdog.onProgress(bounded.scenario(), Optional.empty());
    try {
      return call.get();
    } finally {
      watchdog.onIdle();
    }
  }
}
