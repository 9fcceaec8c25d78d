package dev.faultline.output.support;

import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.output.record.PartialLogWriter;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.RunProgressReporter;
import dev.faultline.reports.ServiceLevelFormatter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Executes a run while the user waits: it shows the progress, and detects a hang. */
public final class ForegroundRunner {
  /** The baseline of a run that took longer may keep the user waiting. */
  private static final long LONG_RUN_NANOS = 2_000_000_000L;

  private final CliEnvironment environment;

  public ForegroundRunner(CliEnvironment environment) {
    this.environment = environment;
  }

  /** Executes a run with a progress bar, under a watchdog that throws if the run hangs. */
  public CompletedRun run(String task, Execution execution, Duration hangTimeout) {
    return run(task, execution, hangTimeout, FirstRun::unrecorded).run();
  }

  /** Like {@link #run}; unless it is a run of programs, {@code runner} may record it. */
  public FirstRun run(
      String task, Execution execution, Duration hangTimeout, FirstRun.Runner runner) {
    return execution.scenario().system().hasExternalProcesses()
        ? runPrograms(execution, hangTimeout, Optional.empty(), this::announce)
        : runProtocol(task, execution, hangTimeout, runner, this::announce);
  }

  /**
   * Like {@link #run} for a protocol's nodes.
   *
   * @param runner makes the run, with or without a recording
   * @param onVerdict gets the run before the run without faults, which can take as long again
   */
  public FirstRun runProtocol(
      String task,
      Execution execution,
      Duration hangTimeout,
      FirstRun.Runner runner,
      Consumer<CompletedRun> onVerdict) {
    // The bar is removed before the verdict is printed, and also if the run hangs.
    DelayedProgressBar bar = environment.startTask(task);
    try {
      return WatchdogTaskRunner.call(
          hangTimeout,
          watchdog -> {
            FirstRun first = runner.run(execution.withListener(watchdog), bar);
            bar.close();
            onVerdict.accept(first.run());
            // The summary may need the run without faults, which can hang too.
            new ServiceLevelFormatter(first.run().result()).simulateBaselineIfNeeded();
            return first;
          });
    } finally {
      bar.close();
    }
  }

  /**
   * Like {@link #run} for programs; a run that writes its logs also records itself.
   *
   * @param onVerdict gets the run before the run without faults, which can take as long again
   */
  public FirstRun runPrograms(
      Execution execution,
      Duration hangTimeout,
      Optional<PartialLogWriter> logs,
      Consumer<CompletedRun> onVerdict) {
    try (RunProgressReporter progress =
        startProgress(logs.map(each -> "the logs so far are in " + each.folder()))) {
      return WatchdogTaskRunner.call(
          hangTimeout,
          watchdog -> {
            Execution watched = execution.withListener(watchdog.and(progress));
            FirstRun first =
                logs.map(each -> FirstRun.ofPrograms(watched, each, Progress.NONE))
                    .orElseGet(() -> new FirstRun(watched.run(Progress.NONE), Optional.empty()));
            progress.ended();
            onVerdict.accept(first.run());
            new ServiceLevelFormatter(first.run().result()).simulateBaselineIfNeeded();
            return first;
          });
    }
  }

  /** Records a run and shows its progress, under a watchdog that throws if the run hangs. */
  public RunRecording record(Execution execution, Duration hangTimeout) {
    if (execution.scenario().system().hasExternalProcesses()) {
      try (RunProgressReporter progress = startProgress(Optional.empty())) {
        return WatchdogTaskRunner.call(
            hangTimeout,
            watchdog -> execution.withListener(watchdog.and(progress)).record(Progress.NONE));
      }
    }
    try (DelayedProgressBar bar = environment.startTask("running")) {
      return WatchdogTaskRunner.call(
          hangTimeout, watchdog -> execution.withListener(watchdog).record(bar));
    }
  }

  private static RunProgressReporter startProgress(Optional<String> firstNote) {
    return new RunProgressReporter(
        CliEnvironment::printProgress, RunProgressReporter.FIRST_DELAY, firstNote);
  }

  /** Prints the verdict as progress, if the summary has to wait for the run without faults. */
  public void announce(CompletedRun run) {
    if (environment.listener().isCancelled()) {
      return;
    }
    if (run.scenario().system().usesWorkerJvms()
        || (environment.interactive() && run.wallNanos() > LONG_RUN_NANOS)) {
      RunProgressReporter.earlyVerdict(run.result()).ifPresent(CliEnvironment::printProgress);
    }
  }
}
