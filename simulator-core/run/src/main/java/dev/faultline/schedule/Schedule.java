package dev.faultline.schedule;

import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The section {@code schedule} of a scenario. */
@About(
    "The steps of the run, in order. No message arrives, no timer fires, no sync completes and no operation starts unless a step says so.")
public record Schedule(List<ScheduleStep> steps) {
  public static final String KEY = "schedule";

  /** The time between two steps that state none. It only spreads them out in traces. */
  private static final Duration INTERVAL = Duration.ofMillis(1);

  public Schedule {
    steps = List.copyOf(steps);
  }

  /** Returns the virtual time of each step. */
  public List<Duration> times() {
    List<Duration> times = new ArrayList<>();
    Duration last = Duration.ZERO;
    for (ScheduleStep step : steps) {
      last = step.at().orElse(last.plus(INTERVAL));
      times.add(last);
    }
    return times;
  }

  /** Returns the shortest duration of a run that takes all steps. */
  public Duration duration() {
    return (steps.isEmpty() ? Duration.ZERO : times().getLast()).plus(INTERVAL);
  }

  /** Returns whether a node starts before the first step, as it does unless a step starts it. */
  public boolean startsAtOnce(NodeId node) {
    return steps.stream()
        .map(ScheduleStep::action)
        .filter(action -> action.node().equals(node))
        .filter(action -> action instanceof Action.Start || action instanceof Action.Crash)
        .findFirst()
        .filter(Action.Start.class::isInstance)
        .isEmpty();
  }
}
