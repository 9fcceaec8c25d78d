package dev.faultline.cli.command.run;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepRunner;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shows the progress of a sweep: as a bar on a terminal, and as plain lines in a pipe or a log. */
final class SweepProgressReporter implements SweepRunner.Listener {
  private static final String PREFIX = "faultline: progress: ";

  /** The most progress lines; a sweep with more runs prints them at equal intervals. */
  private static final int MAX_LINES = 100;

  private final CliEnvironment environment;
  private final Duration interval;
  private long since = System.nanoTime();
  private Duration wait;
  private long total;
  private long done;

  /** Creates a log that prints no line until {@code quiet} has elapsed, then one an interval. */
  SweepProgressReporter(CliEnvironment environment, Duration quiet, Duration interval) {
    this.environment = environment;
    this.wait = quiet;
    this.interval = interval;
  }

  @Override
  public synchronized DelayedProgressBar started(int runs) {
    total += runs;
    if (runs > 0) {
      print("");
    }
    return environment.startTask(NumberFormats.count(runs, "run"));
  }

  @Override
  public boolean isCancelled() {
    return environment.isCancelled();
  }

  @Override
  public synchronized void finished(Sweep sweep, Sweep.Run run, RunSummary summary) {
    done++;
    if (done * MAX_LINES / total > (done - 1) * MAX_LINES / total) {
      print("; " + settings(sweep, run) + "seed " + run.seed() + ": " + summary.standing().word());
    }
  }

  private static String settings(Sweep sweep, Sweep.Run run) {
    List<Axis> axes = sweep.grid().axes();
    return IntStream.range(0, axes.size())
        .mapToObj(i -> sweep.grid().name(axes.get(i)) + " " + run.point().values().get(i) + ", ")
        .collect(Collectors.joining());
  }

  private void print(String detail) {
    if (!environment.interactive() && System.nanoTime() - since >= wait.toNanos()) {
      since = System.nanoTime();
      wait = interval;
      environment.complain(PREFIX + done + " of " + NumberFormats.count(total, "run") + detail);
    }
  }
}
