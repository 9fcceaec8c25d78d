package dev.faultline.cli.support;

import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.record.Trace;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.Repetition;
import java.util.Optional;

/** The step between running and writing: records a completed run, for its page and its trace. */
public final class RunRecorder {
  private RunRecorder() {}

  /**
   * Returns everything that is to be written about a run.
   *
   * @param execution produced the run, and runs it once more
   * @param traced whether a run without a violation gets a trace too
   * @param version of this program
   * @param replay the command that runs it again
   */
  public static RunFolder.Contents record(
      CompletedRun run,
      Execution execution,
      boolean traced,
      String version,
      String replay,
      Progress progress) {
    // The required files come first, so that a lack of memory costs only the recording.
    RunFolder.Contents required =
        RunFolder.Contents.unrecorded(run, execution.protocols(), version, replay);
    Optional<Trace> trace = Trace.wantedFor(run.result(), traced);
    return required.with(Repetition.of(run, execution, trace, progress), trace, version, replay);
  }
}
