package dev.faultline.schedule;

import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The section {@code schedule} of a scenario. */
@About(
    "The steps of the run, in order. No message arrives, no timer fires, no sync completes and no operation starts unless a step says so.")
public record Schedule(List<ScheduleStep> steps) {
  public static final String KEY = "schedule";

  public static final int MAX_STEPS = 100_000;

  /** The time between two steps that state none. It only spreads them out in traces. */
  private static final Duration INTERVAL = Duration.ofMillis(1);

  public Schedule {
    steps = List.copyOf(steps);
    if (steps.size() > MAX_STEPS) {
      throw new IllegalArgumentException(
          "expected at most "
              + NumberFormats.count(MAX_STEPS, "step")
              + ", got "
              + NumberFormats.count(steps.size()));
    }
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

  /** Returns the nodes whose first start is a step. All others start before the first step. */
  public Set<NodeId> startedBySteps() {
    Set<NodeId> crashed = new HashSet<>();
    Set<NodeId> started = new TreeSet<>();
    for (ScheduleStep step : steps) {
      if (step.action() instanceof Action.Crash crash) {
        crashed.add(crash.node());
      } else if (step.action() instanceof Action.Start(NodeId node) && !crashed.contains(node)) {
        started.add(node);
      }
    }
    return started;
  }

  /** Returns the client of each step that invokes an operation. */
  public List<NodeId> invokers() {
    return steps.stream()
        .map(ScheduleStep::action)
        .filter(Action.Invoke.class::isInstance)
        .map(Action::node)
        .toList();
  }
}
