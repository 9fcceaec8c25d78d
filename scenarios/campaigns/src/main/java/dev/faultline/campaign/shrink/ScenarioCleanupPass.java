package dev.faultline.campaign.shrink;

import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SloSectionPruner;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.workload.Pacing;
import dev.faultline.workload.PlannedOperation;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Tidies a shrunk scenario: restores the original {@code recovery} setting, sorts faults and
 * operations by time, and renumbers the fault ids.
 */
record ScenarioCleanupPass(Scenario origin, ScenarioWriter writer) implements ShrinkPass {
  private static final String SUFFIX = "-minimal";

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    List<UnaryOperator<Scenario>> edits =
        List.of(
            scenario -> scenario.edited(draft -> draft.recovery = origin.recovery()),
            ScenarioCleanupPass::inOrder,
            writer::withUsualIds);
    ScenarioWithResult finished = new ScenarioWithResult(named(sample.scenario()), sample.result());
    if (finished.scenario().extensions().get(Pacing.class).isPresent()) {
      finished = runner.attempt(withoutPacing(finished.scenario())).orElse(finished);
    }
    Scenario pruned = SloSectionPruner.prune(finished.scenario());
    if (!pruned.equals(finished.scenario())) {
      finished = runner.attempt(pruned).orElse(finished);
    }
    for (UnaryOperator<Scenario> edit : edits) {
      Scenario candidate = edit.apply(finished.scenario());
      finished = runner.attempt(candidate).orElse(finished);
    }
    return finished;
  }

  /** Renames the scenario, and resets its description and expectation. The run is unaffected. */
  Scenario named(Scenario scenario) {
    String name = origin.name();
    boolean fits = name.length() + SUFFIX.length() <= ScenarioLoader.MAX_NAME_LENGTH;
    return scenario.edited(draft -> {
      draft.name = name.endsWith(SUFFIX) || !fits ? name : name + SUFFIX;
      draft.about = "";
      draft.expect = new Expectation.Pass();
    });
  }

  private static Scenario withoutPacing(Scenario scenario) {

    return scenario.edited(draft -> draft.extensions = draft.extensions.without(Pacing.class));
  }

  private static Scenario inOrder(Scenario scenario) {
    List<FaultAction> actions =
        ScenarioEditor.actions(scenario).stream()
            .sorted(Comparator.comparing(ScenarioEditor::time))
            .toList();
    List<PlannedOperation> operations =
        scenario.operations().stream().sorted(Comparator.comparing(PlannedOperation::at)).toList();
    return ScenarioEditor.withOperations(ScenarioEditor.withActions(scenario, actions), operations);
  }
}
