package dev.faultline.explore;

import dev.faultline.check.Sometimes;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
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
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /**
   * Prepares a search. If the scenario has a schedule, it begins where that ends.
   *
   * @param beyondBudget whether to search a system whose safety depends on timing
   * @throws NotExplorableException if the scenario has no bounds, or cannot be searched
   */
  public Explorer(Scenario scenario, Protocols protocols, boolean beyondBudget) {
    Explorability.require(scenario);
    this.protocols = protocols;
    this.bounded = BoundedScenario.of(scenario, protocols);
    this.run = bounded.scenario().prepare(protocols);
    Explorability.require(scenario, run, beyondBudget);
    this.checks = SelectedChecks.of(bounded.scenario(), run);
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
    if (search.end() == SearchResult.End.EXHAUSTED && search.transitions() == 0) {
      throw new NotExplorableException(
          "nothing can happen within these bounds; expected operations, timeouts or crashes above 0");
    }
    Optional<Counterexample> counterexample = search.violation().flatMap(this::confirm);
    SearchCoverage coverage = search.checks();
    Map<Boolean, List<String>> evaluated =
        checks.names().stream().collect(Collectors.partitioningBy(coverage::wasEvaluated));
    Map<Boolean, List<String>> reached =
        run.deployment().sometimes().stream()
            .map(Sometimes::name)
            .collect(Collectors.partitioningBy(coverage::wasReached));
    return new Exploration(
        bounded.scenario(),
        bounds,
        search,
        counterexample,
        counterexample.isPresent() ? List.of() : doubts(search, bounds),
        evaluated.getOrDefault(true, List.of()),
        evaluated.getOrDefault(false, List.of()),
        checks.skipped(),
        reached.getOrDefault(true, List.of()),
        reached.getOrDefault(false, List.of()),
        Assumptions.of(bounds, run.settings(), search.steps()));
  }

  private SearchResult search(SearchBounds bounds, SearchLimits limits, SearchListener listener) {
    try {
      ModelSystem system = new ModelSystem(run.deployment(), run.settings(), checks.watched());
      return BreadthFirstSearch.run(
          new StateSpace(system, bounds, checks.monitors(run.deployment())), limits, listener);
    } catch (UnhashableStateException e) {
      throw new NotExplorableException(e.getMessage());
    }
  }

  /** Runs the file that a user will get, so that nothing depends on the search. */
  private Optional<Counterexample> confirm(SearchResult.Trace trace) {
    Scenario drafted =
        bounded.counterexample(trace.schedule(), checks.entryFor(trace.check()), protocols);
    String yaml = new ScenarioWriter(protocols).printBriefly(drafted);
    Scenario scenario = new ScenarioLoader(protocols).parse(yaml, drafted.name(), List.of());
    RunResult result = new Execution(scenario, protocols, false).run(Progress.NONE).result();
    return result.violations().stream()
        .filter(violation -> violation.check().equals(trace.check()))
        .findFirst()
        .map(violation -> new Counterexample(scenario, yaml, result, violation));
  }

  private List<String> doubts(SearchResult search, SearchBounds bounds) {
    List<String> doubts = new ArrayList<>();
    String checked =
        "; all paths of up to " + NumberFormats.count(search.depth(), "step") + " were checked";
    switch (search.end()) {
      case EXHAUSTED -> doubts.addAll(gaps(search, bounds));
      case VIOLATION ->
          doubts.add(
              "the engine does not confirm a violation of "
                  + search.violation().orElseThrow().check()
                  + " that the search found; a check may depend on the times or numbers of events, which a search does not keep");
      case DEPTH_LIMIT -> doubts.add("the search reached its limit on depth" + checked);
      case STATE_LIMIT -> doubts.add("the search reached its limit on states" + checked);
      case MEMORY_LIMIT -> doubts.add("the search reached its limit on memory" + checked);
      case TIME_LIMIT -> doubts.add("the search reached its limit on time" + checked);
      case INTERRUPTED -> doubts.add("the search was interrupted" + checked);
    }
    search.checks().undecided().forEach((check, why) -> doubts.add(check + ": " + why));
    return doubts;
  }

  /** Returns why a complete search still shows too little. */
  private List<String> gaps(SearchResult search, SearchBounds bounds) {
    List<String> gaps = new ArrayList<>();
    if (checks.names().stream().noneMatch(search.checks()::wasEvaluated)) {
      gaps.add("no check had anything to evaluate in any state; raise the bounds");
    } else if (!bounded.scenario().operations().isEmpty()
        && !search.steps().hasSucceeded()
        && run.settings().extensions().get(Schedule.class).isEmpty()) {
      gaps.add("no operation succeeded in any state; let more timers fire");
    }
    List<String> known = search.steps().runningTimers();
    bounds.timers().keySet().stream()
        .filter(name -> !known.contains(name))
        .forEach(name ->
            gaps.add(
                "explore.timers: no timer '"
                    + name
                    + "' was ever running; there are "
                    + known.stream()
                        .map(each -> "'" + each + "'")
                        .collect(Collectors.joining(", "))));
    return gaps;
  }
}
