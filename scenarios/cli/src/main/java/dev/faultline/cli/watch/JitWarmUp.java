package dev.faultline.cli.watch;

import dev.faultline.output.record.AtomicDirectoryWriter;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.InterruptHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Repeats a short command silently while the user edits. The JIT compilers need about ten runs of
 * it, which would otherwise be the user's first ten edits.
 */
final class JitWarmUp {
  static final int RUNS = 12;

  /** The time for all runs, whether silent or not; a long run warms the JVM by itself. */
  static final Duration BUDGET = Duration.ofSeconds(25);

  /**
   * Replaces a command that runs the user's code. That may have side effects, and each run loads it
   * anew, so only the simulator and the reports can stay compiled. {@link WatchOption} redirects
   * its files.
   */
  static final List<String> SAMPLE = List.of("run", "raft/minority-partition", "--watch");

  private final CliEnvironment environment;
  private final Application application;
  private final List<String> arguments;
  private int runsLeft = RUNS;
  private long nanosLeft;
  private long latestNanos;

  JitWarmUp(
      CliEnvironment environment,
      Application application,
      List<String> arguments,
      Duration budget) {
    this.environment = environment;
    this.application = application;
    this.arguments = arguments;
    this.nanosLeft = budget.toNanos();
  }

  /** Runs a command until the JVM is warm, or {@code stopped} returns true. */
  void runAfter(WatchedRun visible, BooleanSupplier stopped) {
    count(visible);
    visible.release();
    if (isDone()) {
      return;
    }
    try {
      runInTemporaryFolder(visible.listener().hasUserCode() ? SAMPLE : arguments, stopped);
    } catch (IOException e) {
      runsLeft = 0; // later runs are only slower
    }
  }

  private void count(WatchedRun run) {
    // Each repetition of an internal error would leave a file with its stack.
    runsLeft = run.hadInternalError() ? 0 : Math.max(0, runsLeft - 1);
    latestNanos = run.nanos();
    nanosLeft -= latestNanos;
  }

  private boolean isDone() {
    return runsLeft == 0 || nanosLeft <= latestNanos;
  }

  private void runInTemporaryFolder(List<String> repeated, BooleanSupplier stopped)
      throws IOException {
    Path folder = Files.createTempDirectory("faultline-warm-up-");
    CliEnvironment silent = environment.silent(stoppedBy(stopped));
    try {
      while (!isDone() && !stopped.getAsBoolean()) {
        WatchedFiles files = new WatchedFiles(List.of(folder));
        try (WatchedRun run = new WatchedRun(silent, files, Set.of(), Optional.of(folder))) {
          run.execute(application, repeated);
          count(run);
          if (!run.hasResult()) {
            return;
          }
        }
      }
    } finally {
      AtomicDirectoryWriter.delete(folder);
    }
  }

  private static InterruptHandler stoppedBy(BooleanSupplier stopped) {
    return new InterruptHandler() {
      @Override
      public void listen() {}

      @Override
      public boolean happened() {
        return stopped.getAsBoolean();
      }
    };
  }
}
