package dev.faultline.execution;

import dev.faultline.recording.Recording;
import dev.faultline.trace.TraceEntry;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The outcome of running a scenario a second time to record its events. The first run records
 * nothing, which keeps it fast.
 *
 * @param recording the result of the first run with the events of the second; empty if memory ran
 *     out or the runs differ
 * @param traced whether the recording did not fit into memory, and the fallback trace received the
 *     steps of the run instead
 * @param divergence where the second run differed from the first
 */
public record RecordingRerunResult(
    Optional<RunRecording> recording, boolean traced, Optional<ReplayDivergence> divergence) {
  /**
   * Repeats a run, and compares the repetition with it.
   *
   * @param fallback receives the steps of one more run if the recording does not fit into memory
   */
  public static RecordingRerunResult of(
      CompletedRun first,
      Execution execution,
      Optional<? extends Consumer<TraceEntry>> fallback,
      Progress progress) {
    if (OutOfMemoryReserve.isNeededAfter(first.result())) {
      return unrecorded(Optional.empty());
    }
    Optional<RunRecording> recorded = recordIfItFits(first, execution, progress);
    if (recorded.isEmpty()) {
      return fallback.isEmpty()
          ? unrecorded(Optional.empty())
          : trace(first, execution, fallback.get(), progress);
    }
    RunRecording again = recorded.get();
    Optional<ReplayDivergence> divergence = ReplayDivergence.between(first, again.run());
    if (divergence.isPresent()) {
      return unrecorded(divergence);
    }
    return new RecordingRerunResult(Optional.of(again.withRun(first)), false, Optional.empty());
  }

  private static Optional<RunRecording> recordIfItFits(
      CompletedRun first, Execution execution, Progress progress) {
    try {
      return Optional.of(execution.record(Optional.of(first.result()), new Recording(), progress))
          .filter(again -> !OutOfMemoryReserve.isNeededAfter(again.run().result()));
    } catch (OutOfMemoryError full) {
      return Optional.empty();
    }
  }

  private static RecordingRerunResult trace(
      CompletedRun first, Execution execution, Consumer<TraceEntry> trace, Progress progress) {
    CompletedRun again = execution.run(RunRequest.tracedTo(trace), progress);
    if (OutOfMemoryReserve.isNeededAfter(again.result())) {
      return unrecorded(Optional.empty());
    }
    Optional<ReplayDivergence> divergence = ReplayDivergence.between(first, again);
    return new RecordingRerunResult(Optional.empty(), divergence.isEmpty(), divergence);
  }

  private static RecordingRerunResult unrecorded(Optional<ReplayDivergence> divergence) {
    return new RecordingRerunResult(Optional.empty(), false, divergence);
  }
}
