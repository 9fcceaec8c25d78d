package dev.faultline.campaign.shrink;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shrinks a {@link MissedGate} by removing faults. The system, its load, the duration and the other
 * faults stay as stated. A role such as {@code leader} must not become a node: after any change
 * another node may lead, and the file would pass without a fix.
 */
record MissedGateShrinker(FailureToPreserve failure, ShrinkCandidateRunner runner) {
  private static final Target LEADER = new Target.Leader();

  ScenarioWithResult shrink(ScenarioWithResult failing) {
    Scenario stated = failing.scenario().edited(draft -> draft.history = Optional.empty());
    ShrinkPass removal = WorkloadShrinkPasses.faultRemoval();
    ShrinkPass pass =
        stated.recorded().isEmpty()
            ? removal
            : (sample, same) -> withLeaderTargets(removal.shrink(sample, same));
    // The generator takes one line, but the listed operations may have been edited.
    return Optional.of(stated)
        .filter(Scenario::replaysOperations)
        .map(recording -> recording.edited(draft -> draft.operations = List.of()))
        .flatMap(generated -> WorkloadShrinkPasses.apply(pass, generated, failure, runner))
        .or(() -> WorkloadShrinkPasses.apply(pass, stated, failure, runner))
        .orElse(failing);
  }

  /** A recording names nodes, so each fault that hit the leader gets that role back. */
  private ScenarioWithResult withLeaderTargets(ScenarioWithResult recorded) {
    ScenarioWithResult best = recorded;
    for (int i = 0; i < ScenarioEditor.actions(recorded.scenario()).size(); i++) {
      List<FaultAction> actions = new ArrayList<>(ScenarioEditor.actions(best.scenario()));
      actions.set(
          i, ScenarioEditor.withEffect(actions.get(i), actions.get(i).effect().aimedAt(LEADER)));
      best =
          Optional.of(ScenarioEditor.withActions(best.scenario(), actions))
              .filter(runner::isValid)
              .flatMap(runner::attempt)
              .filter(run -> run.result().actions().equals(recorded.result().actions()))
              .orElse(best);
    }
    return best;
  }
}
