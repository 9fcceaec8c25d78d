package dev.faultline.cli.watch;

import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.CommandListener;
import dev.faultline.cli.support.ExitCode;
import dev.faultline.cli.support.InterruptHandler;
import dev.faultline.outside.DisposableClassLoader;
import dev.faultline.outside.InstrumentingClassLoader;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * One run of a watched command, and the wait for the next change. The command runs on the calling
 * thread, as it does without {@code --watch}; another thread polls its files and cancels it.
 */
final class WatchedRun implements CommandListener, InterruptHandler, AutoCloseable {
  /** How long a cancelled command may take to end before its users' code is stopped. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  /** The time for the browser to fetch the page, which a garbage collection would delay. */
  private static final Duration IDLE = Duration.ofMillis(300);

  private final CliEnvironment environment;
  private final WatchedFiles files;
  private final Optional<Path> temporaryOutput;
  private final Set<Path> scenarios = ConcurrentHashMap.newKeySet();
  private final Queue<DisposableClassLoader> loaders = new ConcurrentLinkedQueue<>();
  private final List<Supplier<SequencedMap<String, String>>> figures = new ArrayList<>();
  private final List<Path> folders = new ArrayList<>();
  private final Transcript transcript = new Transcript(this::isCancelled);
  private final Thread command = Thread.currentThread();
  private final Thread poller = Thread.ofPlatform().name("watch").daemon().unstarted(this::poll);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final CompletableFuture<List<Path>> changed = new CompletableFuture<>();
  private volatile boolean cancelled;
  private volatile boolean handlesCtrlC;
  private volatile boolean hasSeenChange;
  private long nanos;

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
    this.temporaryOutput = temporaryOutput;
    this.environment = environment;
    this.files = files;
    knownScenarios.forEach(this::watchScenario);
  }

  /** Runs the command, and returns its exit code. */
  int execute(ToIntFunction<CliEnvironment> work) {
    poller.start();
    long start = System.nanoTime();
    try {
      int code =
          work.applyAsInt(
              environment.nested(
                  transcript.copying(environment.out()),
                  transcript.copying(environment.err()),
                  this,
                  this));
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

  /** Waits for a change, and returns the changed files; none after Ctrl-C. */
  List<Path> awaitChange() {
    // The figures refer to the results, and through them to the user's classes.
    figures.clear();
    closeLoaders();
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
      if (found.isEmpty() && (!handlesCtrlC || temporaryOutput.isPresent())) {
        cancel();
      }
      // Earlier, the command could store the exception of a stopped loop as a failure.
      while (cancelled && !ended.await(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
        cancel(); // the user's code may have swallowed the interrupt
        closeLoaders();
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

  private void closeLoaders() {
    for (DisposableClassLoader loader = loaders.poll(); loader != null; loader = loaders.poll()) {
      try {
        loader.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() {
    poller.interrupt();
    closeLoaders();
  }

  Set<Path> scenarios() {
    return Set.copyOf(scenarios);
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
    return !cancelled && !figures.isEmpty();
  }

  /** Returns how long the command took. */
  long nanos() {
    return nanos;
  }

  /** Returns the main figures of the command's results; empty if it ended without one. */
  Optional<SequencedMap<String, String>> figures() {
    SequencedMap<String, String> all = new LinkedHashMap<>();
    figures.forEach(each -> all.putAll(each.get()));
    return all.isEmpty() ? Optional.empty() : Optional.of(all);
  }

  List<Path> folders() {
    return List.copyOf(folders);
  }

  /** Returns what the command has printed. */
  String output() {
    return transcript.text();
  }

  @Override
  public boolean isWatching() {
    return true;
  }

  /**
   * Is also true after the command has ended: a thread that hung goes on when its loader is closed.
   * It is synchronized so that a command that sees the cancellation has been interrupted too.
   */
  @Override
  public synchronized boolean isCancelled() {
    return cancelled || ended.getCount() == 0;
  }

  @Override
  public void onScenario(Path file) {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new ScenarioException(file + ": --watch expected a file, got a pipe or a device");
    }
    watchScenario(WatchedFiles.absolute(file));
  }

  @Override
  public void onMissingScenario(String argument) {
    try {
      if (Files.notExists(Path.of(argument))) {
        files.add(Path.of(argument));
      }
    } catch (InvalidPathException e) {
      // No edit can create it.
    }
  }

  private void watchScenario(Path file) {
    scenarios.add(file);
    files.add(file);
  }

  @Override
  public void onInput(Path file) {
    // An abandoned thread must not add to the inputs of a later run.
    if (!isCancelled()) {
      files.add(file);
    }
  }

  @Override
  public void onClassPath(String classPath) {
    files.addClassPath(classPath);
  }

  @Override
  public Optional<Path> temporaryOutput() {
    return temporaryOutput;
  }

  @Override
  public void onFigures(Supplier<SequencedMap<String, String>> more) {
    figures.add(more);
  }

  @Override
  public void onFolder(Path folder) {
    folders.add(folder);
  }

  @Override
  public InstrumentingClassLoader newClassLoader(URL[] roots) {
    DisposableClassLoader loader = new DisposableClassLoader(roots, getClass().getClassLoader());
    loaders.add(loader);
    return loader;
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
