package dev.faultline.execution;

import dev.faultline.recording.Recording;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.stateview.StateView;

/**
 * A run together with everything that happened in it: the input of reports and explanations.
 *
 * @param prepared the deployment, the settings and the checks of the recorded run
 */
public record RunRecording(
    CompletedRun run, Recording recording, PreparedRun prepared, Protocols protocols) {
  RunRecording withRun(CompletedRun other) {
    return new RunRecording(other, recording, prepared, protocols);
  }

  /** Returns the data from which the run is explained step by step. */
  public ExplanationInput account() {
    Scenario scenario = run.scenario();
    return new ExplanationInput(
        run.result(),
        recording,
        prepared.settings().servers(),
        prepared.invariants(),
        protocols.service(scenario),
        scenario.found().isPresent(),
        prepared.settings().clients(),
        prepared.deployment().capability(StateView.Provider.class));
  }
}
