package dev.faultline.explore;

import dev.faultline.check.Violation;
import dev.faultline.disk.CrashOutcome;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the path to a violation into a scenario, confirms it in the engine, and simplifies it. */
record CounterexampleBuilder(
    BoundedScenario bounded,
    SelectedChecks checks,
    Protocols protocols,
    SimulationStartListener watchdog) {
  /** Returns nothing if the run of the path does not show the violation. */
  Optional<Counterexample> confirm(SearchResult.Trace trace) {
    return confirm(trace.check(), trace.schedule())
        .map(found -> withoutLaterSteps(found).orElse(found))
        .map(this::withPlainCrashes);
  }

  /** The search takes some steps together, and the violation need not be in the last of them. */
  private Optional<Counterexample> withoutLaterSteps(Counterexample found) {
    Violation violation = found.violation();
    List<ScheduleStep> steps = found.schedule().steps();
    int needed =
        (int)
            found.schedule().times().stream()
                .filter(at -> at.toNanos() <= violation.time())
                .count();
    return violation.event() == Violation.AT_THE_END || needed == steps.size()
        ? Optional.empty()
        : confirm(violation.check(), new Schedule(steps.subList(0, needed)));
  }

  /** A crash keeps or tears a write only if the violation needs that. */
  private Counterexample withPlainCrashes(Counterexample found) {
    int given = bounded.scenario().schedule().map(own -> own.steps().size()).orElse(0);
    Counterexample plain = found;
    for (int i = given; i < found.schedule().steps().size(); i++) {
      List<ScheduleStep> steps = new ArrayList<>(plain.schedule().steps());
      ScheduleStep step = steps.get(i);
      if (step.action() instanceof Action.Crash(NodeId node, CrashOutcome outcome)
          && !outcome.equals(CrashOutcome.LOSES_ALL)) {
        steps.set(
            i,
            new ScheduleStep(
                new Action.Crash(node, CrashOutcome.LOSES_ALL), step.inputs(), step.at()));
        plain =
            confirm(found.violation().check(), new Schedule(steps))
                .filter(other -> other.violation().time() == found.violation().time())
                .orElse(plain);
      }
    }
    return plain;
  }

  /** Runs the file that a user will get, so that nothing depends on the search. */
  private Optional<Counterexample> confirm(String check, Schedule schedule) {
    Scenario drafted = bounded.counterexample(schedule, checks.entriesFor(check), protocols);
    String yaml = new ScenarioWriter(protocols).printBriefly(drafted);
    Scenario scenario = new ScenarioLoader(protocols).parse(yaml, drafted.name(), List.of());
    RunRecording recorded =
        new Execution(scenario, protocols, false).withListener(watchdog).record(Progress.NONE);
    watchdog.onIdle();
    RunResult result = recorded.run().result();
    return result.violations().stream()
        .filter(violation -> violation.check().equals(check))
        .findFirst()
        .map(violation ->
            new Counterexample(scenario, yaml, result, violation, StepDescriber.of(recorded)));
  }
}
