package dev.faultline.cli.terminal;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.reports.story.ContentFormatter;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.PlannedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes the steps of a scenario's schedule in words. */
public final class ScheduleStepFormatter {
  private static final ContentFormatter CONTENT = new ContentFormatter(any -> true);

  private final List<PlannedOperation> notInvoked;

  private ScheduleStepFormatter(Scenario scenario) {
    this.notInvoked = new ArrayList<>(scenario.operations());
  }

  /** Returns a sentence for each step. */
  public static List<String> of(Scenario scenario) {
    ScheduleStepFormatter formatter = new ScheduleStepFormatter(scenario);
    List<String> sentences = new ArrayList<>();
    for (ScheduleStep step : scenario.extensions().get(Schedule.class).orElseThrow().steps()) {
      sentences.add(formatter.action(step.action()) + choices(step.inputs().choices()));
    }
    return sentences;
  }

  /** Describes an operation without its client. */
  public static String operation(PlannedOperation planned) {
    return CONTENT.message("", planned.operation());
  }

  private String action(Action action) {
    return switch (action) {
      case Action.Start(NodeId node) -> node + " starts";
      case Action.Invoke(NodeId node) -> node + " invokes " + nextOperation(node);
      case Action.Abandon(NodeId node) -> node + " gives up its operation";
      case Action.Sync(NodeId node) -> node + " completes a sync";
      case Action.Pause(NodeId node) -> node + " pauses for an hour";
      case Action.Fire fire -> fire.node() + " fires its timer '" + fire.timer() + "'";
      case Action.Crash(NodeId node, CrashOutcome outcome) -> node + " crashes" + kept(outcome);
      case Action.Transmit transmit -> transmission(transmit);
    };
  }

  private String nextOperation(NodeId client) {
    PlannedOperation next =
        notInvoked.stream().filter(each -> each.client().equals(client)).findFirst().orElseThrow();
    notInvoked.remove(next);
    return operation(next);
  }

  private static String transmission(Action.Transmit transmit) {
    String message = transmit.message().type() + " from " + transmit.message().from();
    return switch (transmit.fate()) {
      case DELIVER -> transmit.node() + " receives " + message;
      case DUPLICATE -> transmit.node() + " receives a copy of " + message;
      case DROP -> message + " to " + transmit.node() + " is lost";
    };
  }

  private static String kept(CrashOutcome outcome) {
    StringBuilder text = new StringBuilder();
    outcome
        .keep()
        .forEach((file, writes) ->
            text.append("; " + file + " keeps " + NumberFormats.count(writes, "unsynced write")));
    outcome.tear().forEach(file -> text.append("; a write to " + file + " is torn"));
    return text.toString();
  }

  private static String choices(List<Integer> choices) {
    return choices.isEmpty()
        ? ""
        : choices.stream()
            .map(String::valueOf)
            .collect(Collectors.joining(", ", ", and draws ", ""));
  }
}
