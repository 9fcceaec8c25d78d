package dev.faultline.program.launcher;

import dev.faultline.program.kernel.WorkerNotice;
import dev.faultline.program.lockstep.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The operating system's process of a worker. It ends when this JVM does, even if that is killed.
 */
final class WorkerProcess {

  /**
   * Receives what a worker's JVM prints, which is shown only to a user who has given it options.
   */
  static final PrintStream CONSOLE =
      System.getenv("FAULTLINE_WORKER_OPTS") == null
          ? new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)
          : System.err;

  /** Ctrl-C reaches the whole process group, and must not look like a guest's failure. */
  private static final String IGNORE_SIGNALS = "trap '' INT TERM HUP; ";

  /**
   * A busy worker does not notice that its input has ended, so a shell waits for that instead. Each
   * line asks it for a thread dump.
   */
  private static final String GUARD =
      IGNORE_SIGNALS + "while read line; do kill -QUIT $0; done; kill -KILL $0";

  /** The JVM prints this after the last thread of a dump. */
  private static final String END_OF_DUMP = "JNI global refs";

  private static final WorkerNotice NOTICES = new WorkerNotice();
  private static final Duration GRACE = Duration.ofSeconds(5);
  private static final int MAX_ERROR_CHARS = 1 << 18;

  private final Process process;
  private final Process guard;
  private final StringBuilder errors = new StringBuilder();
  private final CountDownLatch dumped = new CountDownLatch(1);
  private final Thread errorReader;

  /** How the process ended, with the beginning of its standard error. */
  record Exit(int status, String errors) {}

  WorkerProcess(ProcessBuilder command) throws IOException {
    command.command().addAll(0, List.of("/bin/sh", "-c", IGNORE_SIGNALS + "exec \"$0\" \"$@\""));
    this.process = command.start();
    try {
      this.guard = new ProcessBuilder("/bin/sh", "-c", GUARD, Long.toString(process.pid())).start();
    } catch (IOException e) {
      process.destroyForcibly();
      throw e;
    }
    this.errorReader = startDaemon("worker-errors", this::readErrors);
  }

  /** Starts a thread that the check for nondeterminism does not attribute to the current run. */
  static Thread startDaemon(String name, Runnable task) {
    return Thread.ofPlatform()
        .name(name)
        .daemon()
        .inheritInheritableThreadLocals(false)
        .start(task);
  }

  private void readErrors() {

    try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        keep(line);
        (NOTICES.isNew(line) ? System.err : CONSOLE).println(line);
        if (line.startsWith(END_OF_DUMP)) {
          dumped.countDown();
        }
      }
    } catch (IOException e) {
      keep(e.toString());
    } finally {
      // The worker's process id may now be reused.
      guard.destroyForcibly();
      dumped.countDown();
    }
  }

  private synchronized void keep(String line) {
    if (errors.length() < MAX_ERROR_CHARS) {
      errors.append(line).append('\n');
    }
  }

  private synchronized String errors() {
    return errors.toString();
  }

  OutputStream input() {
    return process.getOutputStream();
  }

  InputStream output() {
    return process.getInputStream();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  boolean isAsleep() {
    return Programs.isAsleep(process.pid());
  }

  long cpuNanos() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  /** Makes the JVM write its stacks to standard error, if it still can. */
  void dumpThreads() throws InterruptedException {
    try {
      guard.getOutputStream().write('\n');
      guard.getOutputStream().flush();
      dumped.await(GRACE.toSeconds(), TimeUnit.SECONDS);
    } catch (IOException e) {
      keep("no thread dump: " + e);
    }
  }

  /** Waits for the end of a process whose pipe has broken. */
  Exit awaitExit() throws InterruptedException {
    if (!process.waitFor(GRACE.toSeconds(), TimeUnit.SECONDS)) {
      kill();
    }
    int status = process.waitFor();
    errorReader.join(GRACE);
    return new Exit(status, errors());
  }

  void kill() {
    process.toHandle().destroyForcibly();
  }
}
