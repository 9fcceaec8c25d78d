package dev.faultline.output.support;

import dev.faultline.campaign.shrink.MissedGate;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.InterruptibleProgress;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RecordingRerunResult;
import dev.faultline.execution.RunRecording;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.record.Trace;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.reports.story.ExplanationInput;
import java.util.Optional;

/** Reruns a completed run to record the data for its report and its trace. */
public final class RunRecorder {
  private RunRecorder() {}

  /**
   * Returns the contents of a run's folder.
   *
   * @param execution the execution that produced the run; it is run again
   * @param traced whether a run without a violation gets a trace too
   * @param replay the command that replays the run
   */
  public static RunFolder.Contents record(
      CompletedRun run,
      Execution execution,
      boolean traced,
      String version,
      String replay,
      Progress progress) {
    return record(
        new FirstRun(run, Optional.empty()), execution, traced, version, replay, progress);
  }

  /**
   * Returns the recorded run for a command that writes no files. It is run again if necessary,
   * unless it has programs, whose runs take long.
   */
  public static Optional<ExplanationInput> account(
      FirstRun first, Execution execution, CliEnvironment environment) {
    if (first.recording().isPresent() || execution.scenario().system().hasExternalProcesses()) {
      return first.recording().map(RunRecording::account);
    }
    try (DelayedProgressBar bar = environment.startTask("recording")) {
      return RecordingRerunResult.of(
              first.run(), execution, Optional.empty(), new InterruptibleProgress(bar))
          .recording()
          .map(RunRecording::account);
    }
  }

  /** Summarizes a run that has a violation. A missed gate has no steps, and needs no recording. */
  public static FailureSummary failure(
      FirstRun first, Execution execution, CliEnvironment environment) {
    CompletedRun run = first.run();
    Optional<ExplanationInput> account =
        environment.isCancelled() || MissedGate.in(run.scenario(), run.result())
            ? Optional.empty()
            : account(first, execution, environment);
    return account
        .map(recorded -> FailureSummary.of(recorded, run.names()))
        .orElseGet(() -> FailureSummary.of(run.result(), run.names()));
  }

  /** Returns the contents of the folder of a run, which is run again unless it has a recording. */
  public static RunFolder.Contents record(
      FirstRun first,
      Execution execution,
      boolean traced,
      String version,
      String replay,
      Progress progress) {
    CompletedRun run = first.run();
    // The required files come first, so that a lack of memory costs only the recording.
    RunFolder.Contents required =
        RunFolder.Contents.unrecorded(run, execution.protocols(), version, replay);
    Optional<Trace> trace = Trace.wantedFor(run.result(), traced);
    RecordingRerunResult recorded =
        first.recording().isPresent()
            ? new RecordingRerunResult(first.recording(), false, Optional.empty())
            : RecordingRerunResult.of(run, execution, trace, new InterruptibleProgress(progress));
    return required.with(recorded, trace, version, replay);
  }
}
