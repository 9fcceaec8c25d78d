package dev.faultline.explore.prefix;

import dev.faultline.check.Violation;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRequest;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.explore.Explorer;
import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.explore.prefix.RunOutline.Event;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.ExploreSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.Sections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts a run up to an event into a schedule. It takes three runs: an undisturbed one, one that
 * records the steps, and one of the schedule, whose handlers must repeat those of the first.
 */
public final class PrefixConverter {
  private final Protocols protocols;
  private final boolean beyondBudget;
  private final SimulationStartListener listener;

  /**
   * @param beyondBudget whether to accept a system whose safety depends on timing
   */
  public PrefixConverter(
      Protocols protocols, boolean beyondBudget, SimulationStartListener listener) {
    this.beyondBudget = beyondBudget;
    this.listener = listener;
    this.protocols = protocols;
  }

  /**
   * Converts the run of {@code changed}. If that departs from the run of {@code original} before
   * the event, the numbers of their events are unrelated, so it goes up to the same time instead.
   *
   * @param changed the original, perhaps with other settings or bounds
   * @param overrides those that made it
   * @throws NotExplorableException if there is no such event before the first violation, or no
   *     schedule leads to it
   */
  public RunPrefix convert(
      Scenario original, Scenario changed, List<String> overrides, long event) {
    Explorer.requireExplorable(changed, protocols, beyondBudget);
    RunOutline outline = new RunOutline(event, -1);
    RunResult result = run(original, outline, false);
    requireInRange(event, result);
    List<Event> named = outline.events();
    Event last = named.getLast();
    List<Diagnostic> found = new ArrayList<>();
    if (differsFromRecording(original, result)) {
      found.add(
          CommonDiagnostics.OTHER_RUN.of(
              "the run differs from the recorded one, so its events may have other numbers"));
    }
    if (!changed.withoutExploreSection().equals(original.withoutExploreSection())) {
      outline = new RunOutline(event, last.time());
      result = run(changed, outline, false);
      OptionalLong departure = firstDifference(named, outline.events(), Event::hasTriggerOf);
      if (departure.isPresent()) {
        last = lastUntil(last.time(), outline, result);
        found.add(
            CommonDiagnostics.OTHER_RUN
                .of(
                    "the changes alter the run from event "
                        + departure.getAsLong()
                        + " on, so the search starts at the same time in a different run")
                .withRemedy("an earlier event or a shrunk failure avoids that"));
      } else if (violation(result).orElse(Long.MAX_VALUE) <= event) {
        requireInRange(event, result);
      }
    }
    Scenario scenario = scheduled(changed, record(changed, outline, last), outline);
    verify(scenario, outline.events().subList(0, (int) last.number()));
    boolean setsExpectation = overrides.stream().anyMatch(each -> each.startsWith("expect"));
    return new RunPrefix(setsExpectation ? scenario : expectingPass(scenario), found);
  }

  /**
   * What a scenario expects of its whole run says nothing about a search from within it. The
   * invariants that the expectation turned off stay off, because the schedule may violate them.
   */
  private Scenario expectingPass(Scenario scenario) {
    Scenario passing = scenario.edited(draft -> draft.expect = new Expectation.Pass());
    List<Check> invariants = invariants(scenario);
    if (invariants.equals(invariants(passing))) {
      return passing;
    }
    Stream<Check> others =
        scenario.checks().stream()
            .filter(check -> !(check instanceof Check.Rules || check instanceof Check.Rule));
    List<Check> checks = Stream.concat(invariants.stream(), others).toList();
    return passing.edited(draft -> draft.checks = checks);
  }

  /** Includes the invariants of the quiescent state, as a search does. */
  private List<Check> invariants(Scenario scenario) {
    return scenario
        .edited(draft -> draft.recovery = HealingPolicy.ALL)
        .prepare(protocols)
        .invariants()
        .stream()
        .<Check>map(invariant -> new Check.Rule(invariant.name()))
        .toList();
  }

  private RunResult run(Scenario scenario, RunOutline outline, boolean keepsGoing) {
    RunRequest request = new RunRequest(Options.DEFAULT.taping(outline), false, Optional.empty());
    return new Execution(scenario, protocols, keepsGoing)
        .withListener(listener)
        .run(request, Progress.NONE)
        .result();
  }

  /** A scenario does not say whether its recorded run went on after a violation. */
  private boolean differsFromRecording(Scenario scenario, RunResult result) {
    return scenario
        .recorded()
        .filter(mark -> mark.fingerprint() != result.fingerprint())
        .filter(mark ->
            result.violations().isEmpty()
                || mark.fingerprint() != run(scenario, new RunOutline(0, -1), true).fingerprint())
        .isPresent();
  }

  private static OptionalLong violation(RunResult result) {
    return result.violations().stream()
        .mapToLong(Violation::event)
        .filter(event -> event != Violation.AT_THE_END && event > 0)
        .min();
  }

  private static void requireInRange(long event, RunResult result) {
    OptionalLong violation = violation(result);
    long most = violation.isPresent() ? violation.getAsLong() - 1 : result.events();
    if (event < 1 || event > most) {
      throw new NotExplorableException(
          "expected an event from 1 to "
              + most
              + (violation.isPresent()
                  ? ", the last before the violation"
                  : ", the last of the run")
              + ", got "
              + event);
    }
  }

  private static Event lastUntil(long time, RunOutline outline, RunResult result) {
    Event last =
        outline.events().reversed().stream()
            .filter(event -> event.time() <= time)
            .findFirst()
            .orElseThrow(
                () -> new NotExplorableException("the changed run has no event by that time"));
    if (violation(result).orElse(Long.MAX_VALUE) <= last.number()) {
      throw new NotExplorableException(
          "the changed run violates "
              + result.violations().getFirst().check()
              + " before that time; expected an earlier event");
    }
    return last;
  }

  /** Returns the number of the first expected event that the others lack. */
  private static OptionalLong firstDifference(
      List<Event> expected, List<Event> actual, BiPredicate<Event, Event> isSame) {
    return IntStream.range(0, expected.size())
        .filter(i -> i >= actual.size() || !isSame.test(expected.get(i), actual.get(i)))
        .mapToLong(i -> expected.get(i).number())
        .findFirst();
  }

  private Schedule record(Scenario scenario, RunOutline outline, Event last) {
    SimulationFactory factory = new SimulationFactory(scenario, protocols, listener);
    ScheduleRecorder recorder = new ScheduleRecorder(factory.prepared().settings(), outline, last);
    Simulation simulation = factory.start(Options.DEFAULT.taping(recorder));
    simulation.beforeEach(recorder::beforeEntry);
    simulation.runFaultPhaseWhile(() -> simulation.events() < last.number());
    if (simulation.events() < last.number()) {
      simulation.run();
    } else {
      simulation.abandon();
    }
    Optional<ScheduleRecorder.Obstacle> obstacle = recorder.obstacle();
    if (obstacle.isPresent()) {
      throw refusal(obstacle.get().event(), obstacle.get().what());
    }
    return recorder.finish();
  }

  private static Scenario scheduled(Scenario scenario, Schedule schedule, RunOutline outline) {
    return scenario.edited(draft -> {
      draft.operations = outline.operations();
      draft.extensions =
          Sections.NONE
              .with(schedule)
              .with(
                  draft
                      .extensions
                      .get(ExploreSection.class)
                      .orElse(ExploreSection.EMPTY)
                      .withDefaultOperations(0));
      scenario
          .extensions()
          .get(DiagnosticPolicy.class)
          .ifPresent(policy -> draft.extensions = draft.extensions.with(policy));
      draft.duration = schedule.duration();
      draft.faults = List.of();
      draft.recovery = HealingPolicy.NONE;
      draft.randomness = Optional.empty();
      draft.recorded = Optional.empty();
      draft.found = Optional.empty();
      draft.fuzz = Optional.empty();
      draft.measure = Optional.empty();
      draft.history = Optional.empty();
    });
  }

  private void verify(Scenario scenario, List<Event> original) {
    RunOutline outline = new RunOutline(Long.MAX_VALUE, -1);
    Simulation simulation =
        SimulationFactory.withoutChecks(scenario, protocols, listener)
            .start(Options.DEFAULT.taping(outline));
    simulation.runFaultPhaseWhile(() -> true);
    simulation.abandon();
    List<Event> expected = original.stream().filter(Event::isHandler).toList();
    List<Event> actual = new ArrayList<>(outline.events());
    // Nodes that had not started by the last event do so before the first step.
    actual.removeIf(event ->
        !event.isHandler()
            || expected.stream().noneMatch(each -> each.node().equals(event.node())));
    OptionalLong difference = firstDifference(expected, actual, Event::isRepeatedBy);
    if (difference.isPresent()) {
      throw refusal(
          difference.getAsLong(),
          original.get((int) difference.getAsLong() - 1).node()
              + " depends on more than its messages, timers, disk, clocks and random values");
    }
  }

  private static NotExplorableException refusal(long event, String what) {
    return new NotExplorableException(
        "in event "
            + event
            + " "
            + what
            + ", which a schedule cannot express"
            + (event > 1 ? "; expected an event up to " + (event - 1) : ""));
  }
}
