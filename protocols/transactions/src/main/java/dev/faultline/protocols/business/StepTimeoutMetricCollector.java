package dev.faultline.protocols.business;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** States what a run assumes about the steps that timed out in it. It has no figures. */
public final class StepTimeoutMetricCollector implements MetricCollector {
  private final Plan plan;
  private final boolean runsLateSteps;

  /** The names of the steps that timed out; never iterated. */
  private final Set<String> timedOut = new HashSet<>();

  /**
   * @param runsLateSteps whether the protocol accepts steps that are not cancellable
   */
  public StepTimeoutMetricCollector(Plan plan, boolean runsLateSteps) {
    this.plan = plan;
    this.runsLateSteps = runsLateSteps;
  }

  @Override
  public List<Metric> metrics() {
    return List.of();
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof StepTimedOut timeout) {
      timedOut.add(timeout.step());
    }
  }

  @Override
  public Measurements measure(long end) {
    List<Step> assumed =
        plan.steps().stream()
            .filter(step -> timedOut.contains(step.name()) && step.isCancellable())
            .filter(step ->
                runsLateSteps
                    ? step.undo().isPresent() || plan.isPivot(step)
                    : step.duration().isPresent())
            .toList();
    return new Measurements(
        List.of(), List.of(), assumed.isEmpty() ? List.of() : List.of(note(assumed)));
  }

  private String note(List<Step> steps) {
    String assumption =
        "steps that timed out ("
            + steps.stream().map(Step::name).collect(Collectors.joining(", "))
            + ") are assumed never to take effect afterwards";
    if (!runsLateSteps) {
      return assumption + ", which an outside payment provider does not guarantee";
    }
    boolean haveDurations = steps.stream().allMatch(step -> step.duration().isPresent());
    return assumption
        + "; for an outside payment provider, set "
        + (haveDurations ? "" : "duration and ")
        + "cancellable: false";
  }
}
