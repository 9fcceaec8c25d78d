package dev.faultline.cli.watch;

import dev.faultline.cli.record.AtomicDirectoryWriter;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.InterruptHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/**
 * Repeats a short command silently while the user edits. The JIT compilers need about ten runs of
 * it, which would otherwise be the user's first ten edits.
 */
final class JitWarmUp {
  /** The launcher sets it. Other JVMs may lack C2, or have other threads that print. */
  static final String PROPERTY = "faultline.warmUp";

  static final int RUNS = 12;

  /** The time for all runs, whether silent or not; a long run warms the JVM by itself. */
  private static final Duration BUDGET = Duration.ofSeconds(25);

  private final CliEnvironment environment;
  private final ToIntFunction<CliEnvironment> command;
  private int runsLeft;
  private long nanosLeft = BUDGET.toNanos();
  private long latestNanos;

  JitWarmUp(CliEnvironment environment, ToIntFunction<CliEnvironment> command, boolean isWanted) {
    this.environment = environment;
    this.command = command;
    this.runsLeft = isWanted && Boolean.getBoolean(PROPERTY) ? RUNS : 0;
  }

  /** Counts a run that has ended. */
  void count(WatchedRun run) {
    runsLeft = Math.max(0, runsLeft - 1);
    latestNanos = run.nanos();
    nanosLeft -= latestNanos;
  }

  /** Runs the command until the JVM is warm, or {@code stopped} returns true. */
  void runUntil(BooleanSupplier stopped) {
    if (isDone()) {
      return;
    }
    PrintStream out = System.out;
    PrintStream err = System.err;
    // Users' code may print.
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    System.setErr(System.out);
    try {
      runInTemporaryFolder(stopped);
    } catch (IOException e) {
      runsLeft = 0; // later runs are only slower
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  private boolean isDone() {
    return runsLeft == 0 || nanosLeft < latestNanos;
  }

  private void runInTemporaryFolder(BooleanSupplier stopped) throws IOException {
    Path folder = Files.createTempDirectory("faultline-warm-up-");
    CliEnvironment silent = environment.silent(stoppedBy(stopped));
    try {
      while (!isDone() && !stopped.getAsBoolean()) {
        WatchedFiles files = new WatchedFiles(List.of(folder));
        try (WatchedRun run = new WatchedRun(silent, files, Set.of(), Optional.of(folder))) {
          run.execute(command);
          count(run);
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
