package dev.faultline.explore;

import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.search.SearchBounds;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.ExploreSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScheduleOverrides;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Sections;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A scenario reduced to what a search explores: its system, a few operations, and no faults.
 *
 * @param section the bounds as stated
 */
record BoundedScenario(Scenario scenario, ExploreSection section) {
  /** How long a run may take to draw the operations. */
  private static final Duration MAX_DRAWING_TIME = Duration.ofMinutes(1);

  /** With more, a first search would rarely end. */
  private static final int MAX_SUGGESTED_OPERATIONS = 3;

  static BoundedScenario of(
      Scenario written, Protocols protocols, SimulationStartListener watchdog) {
    ExploreSection section =
        written.extensions().get(ExploreSection.class).orElseThrow(() -> missingBounds(written));
    Optional<Schedule> prefix = written.schedule();
    List<PlannedOperation> operations =
        prefix.isPresent()
            ? operationsAfter(prefix.get(), written, section.operations())
            : operations(written, section, protocols, watchdog);
    Scenario reduced =
        written.edited(draft -> {
          draft.operations = operations;
          // A schedule may have steps of clients that invoke nothing.
          draft.workload =
              prefix.isPresent()
                  ? written.workload().map(load -> load.withOpen(Capacity.ONE))
                  : written
                      .workload()
                      .filter(any -> !operations.isEmpty())
                      .map(load -> load.withClients(clients(operations)).withOpen(Capacity.ONE));
          draft.checks = operations.isEmpty() ? invariants(written.checks()) : written.checks();
          draft.faults = List.of();
          draft.recorded = Optional.empty();
          draft.found = Optional.empty();
          draft.fuzz = Optional.empty();
          draft.measure = Optional.empty();
          draft.history = Optional.empty();
          draft.system = written.system().withServiceTime(Optional.empty());
          draft.extensions =
              new Sections(
                  written.extensions().all(Schedule.class).stream()
                      .map(Record.class::cast)
                      .toList());
          // It selects the invariants of the quiescent state.
          draft.recovery = HealingPolicy.ALL;
        });
    return new BoundedScenario(reduced, section);
  }

  /** Suggests a bound that the scenario accepts, and under which something happens. */
  private static NotExplorableException missingBounds(Scenario written) {
    int listed = written.operations().size();
    if (written.schedule().isPresent()) {
      return missingBounds("crashes", 1, "");
    } else if (listed > 0) {
      return missingBounds(
          "operations",
          Math.min(listed, MAX_SUGGESTED_OPERATIONS),
          "; the scenario lists " + NumberFormats.count(listed, "operation"));
    }
    return written.workload().isPresent()
        ? missingBounds("operations", 2, "")
        : missingBounds("timeouts", 1, "");
  }

  private static NotExplorableException missingBounds(String key, int count, String reason) {
    return new NotExplorableException(
        "expected bounds, at least one, such as '--"
            + key
            + " "
            + count
            + "' or the section 'explore: { "
            + key
            + ": "
            + count
            + " }'"
            + reason);
  }

  /**
   * Returns the scenario with the checks that the written one has, even if it has no client left.
   */
  Scenario withChecksOf(Scenario written) {
    return scenario.edited(draft -> {
      draft.workload = scenario.workload().or(written::workload);
      draft.checks = written.checks();
    });
  }

  /** Returns the operations that a schedule invokes, and then so many of the other listed ones. */
  private static List<PlannedOperation> operationsAfter(
      Schedule prefix, Scenario written, Optional<Integer> stated) {
    List<NodeId> invokers = new ArrayList<>(prefix.invokers());
    List<PlannedOperation> invoked = new ArrayList<>();
    List<PlannedOperation> others = new ArrayList<>();
    for (PlannedOperation each :
        written.operations().stream().sorted(Comparator.comparing(PlannedOperation::at)).toList()) {
      (invokers.remove(each.client()) ? invoked : others).add(each);
    }
    int count = stated.orElse(others.size());
    if (count > others.size()) {
      throw new NotExplorableException(
          "explore.operations: expected at most "
              + others.size()
              + ", which is all that follow the starting point, got "
              + count);
    }
    return Stream.concat(invoked.stream(), others.stream().limit(count)).toList();
  }

  private static List<PlannedOperation> operations(
      Scenario written,
      ExploreSection section,
      Protocols protocols,
      SimulationStartListener watchdog) {
    if (written.operations().isEmpty()
        && written.workload().isPresent()
        && section.operations().isEmpty()) {
      throw new NotExplorableException(
          "expected a bound on the workload, such as '--operations 2', or a list of 'operations' in the scenario");
    }
    int count = section.operations().orElse(written.operations().size());
    List<PlannedOperation> available =
        written.operations().isEmpty() && written.workload().isPresent() && count > 0
            ? draw(written, count, protocols, watchdog)
            : written.operations();
    if (count > available.size()) {
      throw new NotExplorableException(
          "explore.operations: expected at most "
              + available.size()
              + ", which is all that the scenario has, got "
              + count);
    }
    return available.stream()
        .sorted(Comparator.comparing(PlannedOperation::at))
        .limit(count)
        .toList();
  }

  /** Draws operations on one key, because those on different keys do not conflict. */
  private static List<PlannedOperation> draw(
      Scenario written, int count, Protocols protocols, SimulationStartListener watchdog) {
    WorkloadSettings load = written.workload().orElseThrow();
    WorkloadSettings oneKey =
        new WorkloadSettings(
            load.service(),
            Math.min(count, load.clients()),
            Optional.empty(),
            new WorkloadSettings.Keys(1, load.keys().distribution()),
            load.mix(),
            load.timeout(),
            Capacity.ONE,
            Optional.empty(),
            Optional.empty(),
            load.work());
    Scenario drawing =
        written.edited(draft -> {
          draft.workload = Optional.of(oneKey);
          draft.faults = List.of();
          draft.recorded = Optional.empty();
          draft.duration = MAX_DRAWING_TIME;
          draft.extensions = Sections.NONE;
          draft.history = Optional.empty();
        });
    // A hang is reported with the scenario that the user knows.
    SimulationStartListener listener = (any, run) -> watchdog.onProgress(written, run);
    // An exception in a handler is left for the search to report.
    Simulation simulation =
        SimulationFactory.withoutChecks(drawing, protocols, listener)
            .start(Options.DEFAULT.keepGoing(true));
    simulation.runFaultPhaseWhile(() -> simulation.scheduledOperations() < count);
    List<PlannedOperation> drawn = simulation.finish().operations();
    if (drawn.size() < count) {
      throw new NotExplorableException(
          "explore.operations: a run of the workload invoked only "
              + drawn.size()
              + " of "
              + count
              + "; expected a list of 'operations' in the scenario");
    }
    return drawn;
  }

  private static int clients(List<PlannedOperation> operations) {
    return operations.stream()
        .mapToInt(each -> Integer.parseInt(each.client().name().substring(1)))
        .max()
        .orElse(1);
  }

  /**
   * @throws NotExplorableException if the section names a node that it cannot mean
   */
  void requireNodes(RunSettings settings) {
    requireAmong("mayCrash", section.listedMayCrash(), settings.servers());
    requireAmong("slowDisks", section.listedSlowDisks(), nodes(settings));
    if (section.crashes().orElse(0) > 0
        && section.listedMayCrash().filter(List::isEmpty).isPresent()) {
      throw new NotExplorableException("explore.mayCrash: expected a server, or 0 crashes");
    }
  }

  private static void requireAmong(String key, Optional<List<NodeId>> named, List<NodeId> known) {
    for (NodeId node : named.orElse(List.of())) {
      if (!known.contains(node)) {
        throw new NotExplorableException(
            "explore." + key + ": expected one of " + Assumptions.names(known) + ", got " + node);
      }
    }
  }

  private static List<NodeId> nodes(RunSettings settings) {
    return Stream.concat(settings.servers().stream(), settings.clients().stream()).toList();
  }

  SearchBounds bounds(RunSettings settings, boolean skipsIdleSteps) {
    return new SearchBounds(
        section.timeouts().orElse(0),
        section.timers().orElseGet(TreeMap::new),
        section.crashes().orElse(0),
        section.listedMayCrash().orElseGet(settings::servers),
        section.duplicates().orElse(0),
        section.losses().orElse(0),
        section.pauses().orElse(0),
        section.listedSlowDisks().orElseGet(() -> nodes(settings)),
        !section.fixedChoices().orElse(false),
        section.deadlock().orElse(true),
        settings.network().link().fifo(),
        skipsIdleSteps);
  }

  /** Returns the scenario that takes these steps, with these checks or else all invariants. */
  Scenario counterexample(Schedule schedule, List<Check> checks, Protocols protocols) {
    return ScheduleOverrides.reset(scenario, protocols)
        .edited(draft -> {
          String suffix = "-counterexample";
          String name = scenario.name();
          draft.name =
              name.endsWith(suffix)
                  ? name
                  : name.substring(
                          0,
                          Math.min(name.length(), ScenarioLoader.MAX_NAME_LENGTH - suffix.length()))
                      + suffix;
          draft.about = "";
          draft.duration = schedule.duration();
          draft.operations =
              scenario.operations().stream()
                  .map(each -> new PlannedOperation(Duration.ZERO, each.client(), each.operation()))
                  .toList();
          draft.extensions = Sections.NONE.with(schedule);
          draft.recovery = HealingPolicy.NONE;
          draft.expect = new Expectation.Pass();
          List<Check> applicable = scenario.workload().isPresent() ? checks : invariants(checks);
          draft.checks = applicable.isEmpty() ? invariantChecks() : applicable;
        });
  }

  private static List<Check> invariants(List<Check> checks) {
    return checks.stream()
        .filter(check -> check instanceof Check.Rules || check instanceof Check.Rule)
        .toList();
  }

  /** A schedule that the search continued may violate the invariants that it did not check. */
  private List<Check> invariantChecks() {
    List<Check> own = invariants(scenario.checks());
    return own.isEmpty() ? List.of(new Check.Rules(scenario.system().protocol())) : own;
  }
}
