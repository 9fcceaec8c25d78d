package dev.faultline.protocols.business;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** States what a run assumes about the steps that timed out in it. */
public final class StepTimeoutCollector implements DiagnosticCollector {
  private final Plan plan;
  private final boolean runsLateSteps;

  /** The names of the steps that timed out; never iterated. */
  private final Set<String> timedOut = new HashSet<>();

  /**
   * @param runsLateSteps whether the protocol accepts steps that are not cancellable
   */
  public StepTimeoutCollector(Plan plan, boolean runsLateSteps) {
    this.plan = plan;
    this.runsLateSteps = runsLateSteps;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(StepTimedOut.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof StepTimedOut timeout) {
      timedOut.add(timeout.step());
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    List<Step> assumed =
        plan.steps().stream()
            .filter(step -> timedOut.contains(step.name()) && step.isCancellable())
            .filter(step ->
                runsLateSteps
                    ? step.undo().isPresent() || plan.isPivot(step)
                    : step.duration().isPresent())
            .toList();
    return assumed.isEmpty() ? List.of() : List.of(assumption(assumed));
  }

  private Diagnostic assumption(List<Step> steps) {
    String text =
        "steps that timed out ("
            + steps.stream().map(Step::name).collect(Collectors.joining(", "))
            + ") are assumed never to take effect afterwards";
    if (!runsLateSteps) {
      return WorkflowDiagnostics.TIMED_OUT_STEP.of(
          text + ", which an outside provider does not guarantee");
    }
    boolean haveDurations = steps.stream().allMatch(step -> step.duration().isPresent());
    return WorkflowDiagnostics.TIMED_OUT_STEP
        .of(text)
        .withRemedy(
            "if one calls an outside provider, give it "
                + (haveDurations ? "" : "a duration and ")
                + "cancellable: false");
  }
}
