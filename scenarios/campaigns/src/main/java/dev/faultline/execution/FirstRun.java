package dev.faultline.execution;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.recording.NodeLog;
import dev.faultline.recording.Recording;
import dev.faultline.recording.TailRecorder;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Retention;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The run that decides the verdict, with its recording if it recorded itself. Built-in protocols
 * do, and so do programs, whose events cost far more than recording them. Users' protocols do not:
 * their {@linkplain RecordingRerunResult second run} is also a test of determinism.
 *
 * @param recording empty if the report needs a second run
 */
public record FirstRun(CompletedRun run, Optional<RunRecording> recording) {
  /** Recording more events would delay the verdict by seconds. */
  private static final long MAX_EVENTS = 500_000;

  /** The heap that a recorded event needs, with room for the run and for writing the page. */
  private static final long BYTES_PER_EVENT = 2_000;

  /** A smaller heap is left to the run, so that collecting garbage does not delay the verdict. */
  private static final long MIN_HEAP_BYTES = 200 << 20;

  /** A way to make the first run. */
  public interface Runner {
    FirstRun run(Execution execution, Progress progress);
  }

  /**
   * Returns the runner for a command, which records runs only if it will write files.
   *
   * @param runs the number of runs whose recordings are in memory together
   */
  public static Runner runner(boolean writesFiles, int runs) {
    return writesFiles
        ? (execution, progress) -> recorded(execution, runs, progress)
        : FirstRun::unrecorded;
  }

  /** Returns a copy whose run has one more diagnostic. */
  public FirstRun with(Diagnostic diagnostic) {
    CompletedRun diagnosed =
        run.withScenarioDiagnostics(run.ofScenario().get().and(List.of(diagnostic)));
    return new FirstRun(diagnosed, recording.map(recorded -> recorded.withRun(diagnosed)));
  }

  /** Runs a scenario without recording it. */
  public static FirstRun unrecorded(Execution execution, Progress progress) {
    return execution
        .withParallelBaseline()
        .map(parallel -> ifItFits(execution, progress, () -> plain(parallel, progress)))
        .orElseGet(() -> plain(execution, progress));
  }

  private static FirstRun plain(Execution execution, Progress progress) {
    return new FirstRun(execution.run(progress), Optional.empty());
  }

  /** Runs a scenario, and records it if it is built in and small enough, or needs only its tail. */
  private static FirstRun recorded(Execution execution, int runs, Progress progress) {
    if (!execution.isBuiltIn() || Runtime.getRuntime().maxMemory() < MIN_HEAP_BYTES) {
      return unrecorded(execution, progress);
    }
    Execution first = execution.withParallelBaseline().orElse(execution);
    return ifItFits(
        execution,
        progress,
        () ->
            execution.scenario().retention() == Retention.FULL
                ? recordAll(first, runs, progress)
                : recordTail(first, runs, progress));
  }

  /** Runs and records programs; {@code logs} gets each line at once, without secrets. */
  public static FirstRun ofPrograms(
      Execution execution, Consumer<NodeLog.Line> logs, Progress progress) {
    return ifItFits(execution, progress, () -> recordPrograms(execution, logs, progress));
  }

  private static FirstRun recordAll(Execution execution, int runs, Progress progress) {
    Recording recording = new Recording();
    recording.abandonAfter(maxEvents(runs));
    RunRecording recorded = execution.record(recording, recording, false, progress);
    return of(recorded, !recording.isAbandoned());
  }

  static long maxEvents(int runs) {
    return Math.min(MAX_EVENTS, Runtime.getRuntime().maxMemory() / BYTES_PER_EVENT / runs);
  }

  /** Records the tail, or all events if a check makes the run keep its history. */
  private static FirstRun recordTail(Execution execution, int runs, Progress progress) {
    Scenario scenario = execution.scenario();
    Recording recording = new Recording();
    TailRecorder tail =
        new TailRecorder(
            recording, scenario.system().nodes().size(), scenario.duration().toNanos());
    RunRecording recorded =
        execution
            .afterSetUp(run -> {
              if (run.keepsHistory()) {
                recording.abandonAfter(maxEvents(runs));
              }
              tail.start(!run.keepsHistory());
            })
            .record(recording, tail, false, progress);
    boolean hasTail = tail.finish(Execution.lastEvent(recorded.run().result()));
    return of(recorded, hasTail && !recording.isAbandoned());
  }

  private static FirstRun recordPrograms(
      Execution execution, Consumer<NodeLog.Line> logs, Progress progress) {
    Scenario scenario = execution.scenario();
    boolean hasHistory = scenario.retention() == Retention.FULL;
    Recording recording = new Recording();
    recording.streamLogs(logs);
    if (!hasHistory) {
      recording.keepOnlyEndOf(Long.MAX_VALUE, scenario.system().nodes().size());
    }
    return of(execution.record(recording, recording, false, progress), hasHistory);
  }

  /** The report shows nothing after a violation, so a run that went on has to be repeated. */
  private static FirstRun of(RunRecording recorded, boolean isComplete) {
    CompletedRun run = recorded.run();
    boolean wentOn = run.keepGoing() && !run.result().violations().isEmpty();
    return new FirstRun(run, Optional.of(recorded).filter(all -> isComplete && !wentOn));
  }

  /** Repeats a run alone if it ran out of memory, perhaps for its recording or its baseline. */
  private static FirstRun ifItFits(Execution execution, Progress progress, Supplier<FirstRun> run) {
    return attempt(run).orElseGet(() -> plain(execution, progress));
  }

  private static Optional<FirstRun> attempt(Supplier<FirstRun> run) {
    try {
      return Optional.of(run.get()).filter(first -> !isOutOfMemory(first.run()));
    } catch (OutOfMemoryError full) {
      return Optional.empty();
    }
  }

  /** A node's own failure is about the memory of another JVM. */
  private static boolean isOutOfMemory(CompletedRun run) {
    return OutOfMemoryReserve.isNeededAfter(run.result())
        && !run.result().violations().getLast().isOfNodeFailure();
  }
}
