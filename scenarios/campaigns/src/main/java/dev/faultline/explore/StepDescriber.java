package dev.faultline.explore;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.execution.RunRecording;
import dev.faultline.recording.Happening;
import dev.faultline.reports.story.ContentFormatter;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the steps of a schedule in words, with the contents that its run recorded. */
final class StepDescriber {
  private final ContentFormatter content = new ContentFormatter(any -> false);
  private final List<PlannedOperation> notInvoked;
  private final Deque<Happening.Step> events;

  private StepDescriber(RunRecording run) {
    this.notInvoked = new ArrayList<>(run.run().scenario().operations());
    this.events = new ArrayDeque<>(run.recording().steps());
  }

  static List<Counterexample.Step> of(RunRecording run) {
    Scenario scenario = run.run().scenario();
    Schedule schedule = scenario.schedule().orElseThrow();
    List<Duration> times = schedule.times();
    StepDescriber describer = new StepDescriber(run);
    List<Counterexample.Step> described = new ArrayList<>();
    for (ScheduleStep step : schedule.steps()) {
      Optional<Happening.Step> event = describer.event(step.action(), times.get(described.size()));
      String words = describer.action(step.action(), event) + choices(step.inputs().choices());
      described.add(
          new Counterexample.Step(
              run.protocols().secrets().redacted(words), event.map(Happening.Step::event)));
    }
    return described;
  }

  static String operation(PlannedOperation planned) {
    return new ContentFormatter(any -> false).message("", planned.operation());
  }

  /** Takes the event of a step, and those before it; empty if the step runs no handler. */
  private Optional<Happening.Step> event(Action action, Duration time) {
    Optional<EventKind> kind = kindOf(action);
    while (kind.isPresent() && !events.isEmpty() && events.element().time() <= time.toNanos()) {
      Happening.Step next = events.remove();
      if (next.time() == time.toNanos()
          && next.kind() == kind.get()
          && next.node().equals(action.node())) {
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  private static Optional<EventKind> kindOf(Action action) {
    return switch (action) {
      case Action.Start start -> Optional.of(EventKind.START);
      case Action.Invoke invoke -> Optional.of(EventKind.OPERATION);
      case Action.Sync sync -> Optional.of(EventKind.SYNC);
      case Action.Fire fire -> Optional.of(EventKind.TIMER);
      case Action.Transmit transmit ->
          Optional.of(EventKind.MESSAGE).filter(any -> transmit.fate() != Action.Fate.DROP);
      case Action.Abandon abandon -> Optional.empty();
      case Action.Pause pause -> Optional.empty();
      case Action.Crash crash -> Optional.empty();
    };
  }

  private String action(Action action, Optional<Happening.Step> event) {
    return switch (action) {
      case Action.Start(NodeId node) -> node + " starts";
      case Action.Invoke(NodeId node) -> node + " invokes " + nextOperation(node);
      case Action.Abandon(NodeId node) -> node + " gives up its operation";
      case Action.Sync(NodeId node) -> node + " completes a sync";
      case Action.Pause(NodeId node) -> node + " pauses for an hour";
      case Action.Fire fire -> fire.node() + " fires its timer '" + fire.timer() + "'";
      case Action.Crash(NodeId node, CrashOutcome outcome) -> node + " crashes" + kept(outcome);
      case Action.Transmit transmit -> transmission(transmit, event);
    };
  }

  private String nextOperation(NodeId client) {
    PlannedOperation next =
        notInvoked.stream().filter(each -> each.client().equals(client)).findFirst().orElseThrow();
    notInvoked.remove(next);
    return operation(next);
  }

  private String transmission(Action.Transmit transmit, Optional<Happening.Step> event) {
    NodeId from = transmit.message().from();
    String message =
        content.message(transmit.message().type(), event.map(Happening.Step::content).orElse(null))
            + " from "
            + (from.equals(transmit.node()) ? "itself" : from);
    return switch (transmit.fate()) {
      case DELIVER -> transmit.node() + " gets " + message;
      case DUPLICATE -> transmit.node() + " gets a copy of " + message;
      case DROP -> message + " to " + transmit.node() + " is lost";
    };
  }

  private static String kept(CrashOutcome outcome) {
    List<String> parts = new ArrayList<>();
    outcome
        .keep()
        .forEach((file, writes) ->
            parts.add(file + " keeps " + NumberFormats.count(writes, "unsynced write")));
    outcome.tear().forEach(file -> parts.add("a write to " + file + " is torn"));
    return parts.isEmpty() ? ", and loses any unsynced writes" : ": " + String.join("; ", parts);
  }

  private static String choices(List<Integer> choices) {
    return choices.isEmpty()
        ? ""
        : choices.stream()
            .map(String::valueOf)
            .collect(
                Collectors.joining(
                    ", ",
                    NumberFormats.plural(
                        choices.size(), "; its random choice is ", "; its random choices are "),
                    ""));
  }
}
