package dev.faultline.campaign.shrink;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.StartCondition.DiskPoint;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a failed run into a scenario that lists every fault and operation explicitly. */
final class ExplicitScenarioBuilder {
  /** How long a run continues after a violation, so that the violation falls within it. */
  private static final Duration MARGIN = Duration.ofMillis(1);

  private ExplicitScenarioBuilder() {}

  /** Returns the smallest explicit version of a failed run that still fails. */
  static Optional<ScenarioWithResult> start(
      ScenarioWithResult run, FailureToPreserve failure, ShrinkCandidateRunner runner) {
    return versions(run, failure)
        .flatMap(form -> runner.attempt(form).stream())
        .filter(start -> runner.isValid(start.scenario()))
        .findFirst();
  }

  /**
   * Returns versions of a failed run that list its faults and operations, smallest first. The
   * smaller ones have only the violated check, end right after the violation, or omit the recovery
   * phase.
   */
  private static Stream<Scenario> versions(ScenarioWithResult run, FailureToPreserve failure) {
    Scenario all = recording(run);
    Scenario focused = all.edited(draft -> draft.checks = failure.among(all));
    if (failure.needsRecovery()) {
      return Stream.concat(withFixedTimes(focused, run.result()), Stream.of(focused, all));
    }
    Scenario withoutRecovery = focused.edited(draft -> draft.recovery = HealingPolicy.NONE);
    Scenario cut = cut(withoutRecovery, run.shows());
    return Stream.concat(
        withFixedTimes(cut, run.result()), Stream.of(cut, withoutRecovery, focused, all));
  }

  /**
   * Returns versions of the scenario in which each fault starts at the time it did in the run,
   * instead of on a trigger. A fault that followed a disk sync is tried both one nanosecond after
   * the sync and at the same instant. One at a call keeps its trigger, which says where it happens.
   */
  private static Stream<Scenario> withFixedTimes(Scenario scenario, RunResult result) {
    return Stream.of(withFixedTimes(scenario, result, 1), withFixedTimes(scenario, result, 0))
        .distinct();
  }

  private static Scenario withFixedTimes(Scenario scenario, RunResult result, long lateness) {
    Map<String, Long> begun = new HashMap<>();
    result.faults().forEach(span -> begun.put(span.id(), span.from()));
    return ScenarioEditor.withActions(
        scenario,
        ScenarioEditor.actions(scenario).stream()
            .map(action ->
                begun.containsKey(action.id()) && CallTrigger.of(action.start()).isEmpty()
                    ? ScenarioEditor.at(
                        action,
                        Duration.ofNanos(
                            begun.get(action.id()) + (isAfterSync(action) ? lateness : 0)))
                    : action)
            .toList());
  }

  private static boolean isAfterSync(FaultAction action) {
    return action.start() instanceof StartCondition.OnDisk disk
        && disk.point() == DiskPoint.AFTER_SYNC;
  }

  /**
   * Rewrites a failed run so that its faults have fixed times and named servers instead of triggers
   * and roles, and it ends at the violation. Returns empty if it then no longer fails.
   */
  static Optional<ScenarioWithResult> makeExplicit(
      ScenarioWithResult run, ShrinkCandidateRunner runner) {
    Scenario cut = cut(recording(run), run.shows());
    return Stream.concat(withFixedTimes(cut, run.result()), Stream.of(cut))
        .flatMap(form -> runner.attempt(form).stream())
        .findFirst();
  }

  private static Scenario recording(ScenarioWithResult run) {
    Scenario recording = run.scenario().recording(run.result(), "");
    return ScenarioEditor.withOperations(recording, run.result().operations())
        .edited(draft -> {
          draft.recorded = Optional.empty();
          draft.history = Optional.empty();
          draft.fuzz = Optional.empty();
          draft.found = Optional.empty();
        });
  }

  /** Returns a copy that ends shortly after the given time. */
  private static Scenario cut(Scenario scenario, long nanos) {
    Duration end = Duration.ofNanos(nanos).plus(MARGIN);
    return end.compareTo(scenario.duration()) < 0 ? endingAt(scenario, end) : scenario;
  }

  /** Returns a copy with another duration, without later faults and operations. */
  private static Scenario endingAt(Scenario scenario, Duration end) {
    Scenario cut =
        ScenarioEditor.withActions(
            scenario,
            ScenarioEditor.actions(scenario).stream()
                .filter(action -> ScenarioEditor.time(action).compareTo(end) < 0)
                .toList());
    return ScenarioEditor.withOperations(
            cut,
            cut.operations().stream()
                .filter(operation -> operation.at().compareTo(end) < 0)
                .toList())
        .edited(draft -> draft.duration = end);
  }
}
