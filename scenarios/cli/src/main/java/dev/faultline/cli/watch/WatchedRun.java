package dev.faultline.cli.watch;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.InterruptHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * One run of a watched command, and the wait for the next change. The command runs on the calling
 * thread, as it does without {@code --watch}; another thread polls its files and cancels it.
 */
final class WatchedRun implements InterruptHandler, AutoCloseable {
  /** How long a cancelled command may take to end before its users' code is stopped. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** The time for the browser to fetch the page, which a garbage collection would delay. */
  private static final Duration IDLE = Duration.ofMillis(300);

  private final CliEnvironment environment;
  private final WatchedFiles files;
  private final RunListener listener;
  private final Transcript transcript = new Transcript(this::isCancelled);
  private final Thread command = Thread.currentThread();
  private final Thread poller = Thread.ofPlatform().name("watch").daemon().unstarted(this::poll);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final CompletableFuture<List<Path>> changed = new CompletableFuture<>();
  private volatile boolean cancelled;
  private volatile boolean handlesCtrlC;
  private volatile boolean hasSeenChange;
  private long nanos;
  private int code;

  /**
   * @param files receives the inputs of this run
   * @param knownScenarios those of the previous run, which are watched even if this one does not
   *     find them: some editors delete a file before they write it
   */
  WatchedRun(
      CliEnvironment environment,
      WatchedFiles files,
      Set<Path> knownScenarios,
      Optional<Path> temporaryOutput) {
    this.environment = environment;
    this.files = files;
    this.listener = new RunListener(files, this::isCancelled, temporaryOutput);
    knownScenarios.forEach(listener::watchScenario);
  }

  /** Runs the command, and returns its exit code. */
  int execute(Application application, List<String> arguments) {
    poller.start();
    long start = System.nanoTime();
    try {
      code =
          application.run(
              environment.nested(
                  transcript.copying(environment.out()),
                  transcript.copying(environment.err()),
                  this,
                  listener),
              arguments);
      return cancelled ? ExitCode.UNDECIDED : code;
    } finally {
      nanos = System.nanoTime() - start;
      end();
    }
  }

  private synchronized void end() {
    ended.countDown();
    var unused = Thread.interrupted();
  }

  /** Releases the results and the user's classes. */
  void release() {
    listener.forgetFigures();
    listener.closeLoaders();
  }

  /** Waits for a change, and returns the changed files; none after Ctrl-C. */
  List<Path> awaitChange() {
    release();
    boolean isIdle =
        changed
            .thenApply(found -> false)
            .completeOnTimeout(true, IDLE.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    if (isIdle) {
      // Unloads these classes while the user edits; nothing else may cause a full collection.
      System.gc();
    }
    return changed.join();
  }

  private void poll() {
    try {
      List<Path> found =
          files.awaitChange(environment.interruption()::happened, this::onFirstChange);
      // A command that handles Ctrl-C reports a partial result, which a warm-up does not need.
      if (found.isEmpty() && (!handlesCtrlC || listener.temporaryOutput().isPresent())) {
        cancel();
      }
      // Closing a loader throws in the user's code, so the command must know first that it is
      // cancelled: it would store that exception as a failure.
      while (cancelled && !ended.await(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
        cancel(); // the user's code may have swallowed the interrupt
        listener.closeLoaders();
      }
      changed.complete(found);
    } catch (InterruptedException e) {
      changed.complete(List.of());
    } catch (RuntimeException | Error e) {
      changed.completeExceptionally(e);
    }
  }

  private void onFirstChange() {
    hasSeenChange = true;
    cancel();
  }

  private synchronized void cancel() {
    if (ended.getCount() > 0) {
      cancelled = true;
      command.interrupt();
    }
  }

  @Override
  public void close() {
    poller.interrupt();
    listener.closeLoaders();
  }

  RunListener listener() {
    return listener;
  }

  /** Returns whether a change or Ctrl-C has kept the command from finishing. */
  boolean wasCancelled() {
    return cancelled;
  }

  boolean hasSeenChange() {
    return hasSeenChange;
  }

  /** Returns whether the command has ended with a result that is still wanted. */
  boolean hasResult() {
    return !cancelled && listener.hasFigures();
  }

  boolean hadInternalError() {
    return !cancelled && code == ExitCode.INTERNAL_ERROR;
  }

  /** Returns how long the command took. */
  long nanos() {
    return nanos;
  }

  /** Returns what the command has printed. */
  String output() {
    return transcript.text();
  }

  /**
   * Is also true after the command has ended: a thread that hung goes on when its loader is closed.
   * It is synchronized so that a command that sees the cancellation has been interrupted too.
   */
  private synchronized boolean isCancelled() {
    return cancelled || ended.getCount() == 0;
  }

  @Override
  public void listen() {
    handlesCtrlC = true;
  }

  @Override
  public boolean happened() {
    return isCancelled() || environment.interruption().happened();
  }
}
