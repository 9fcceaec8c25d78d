package dev.faultline.cli;

import dev.faultline.cli.terminal.Figures;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Sweep;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The progress of a sweep as plain lines, for a pipe or a log, where no bar is drawn. */
final class SweepLog {
  private static final String PREFIX = "faultline: progress: ";

  /** A larger sweep has a line for each of so many equal parts, and not for each run. */
  private static final int MOST_LINES = 100;

  private final Consumer<String> lines;
  private final Duration quiet;
  private final long began = System.nanoTime();
  private long total;
  private long done;

  /**
   * @param quiet how long nothing is printed at first
   */
  SweepLog(Consumer<String> lines, Duration quiet) {
    this.lines = lines;
    this.quiet = quiet;
  }

  /** So many more runs are to be done. */
  synchronized void expect(int runs) {
    total += runs;
    if (runs > 0) {
      print("");
    }
  }

  /** May be called from any thread. */
  synchronized void finished(Sweep sweep, Sweep.Run run, RunSummary summary) {
    done++;
    if (done * MOST_LINES / total > (done - 1) * MOST_LINES / total) {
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
    if (System.nanoTime() - began >= quiet.toNanos()) {
      lines.accept(PREFIX + done + " of " + Figures.count(total, "run") + detail);
    }
  }
}
