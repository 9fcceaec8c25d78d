package dev.faultline.debugger;

import dev.faultline.campaign.CampaignThreadPool;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.WatchdogFuture;
import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A run that pauses between events until it is resumed.
 *
 * <p>The run blocks on its own thread. This allows stepping through every phase, including
 * recovery, and abandoning code that hangs.
 */
final class PausableRun implements AutoCloseable {
  /** How long to wait before starting the watchdog; nearly every move finishes sooner. */
  private static final int FAST_PATH_MILLIS = 500;

  private final Scenario scenario;
  private final Protocols protocols;
  private final Duration hangTimeout;
  private final CampaignThreadPool pool = new CampaignThreadPool(1);
  private final WatchdogFuture<RunResult> task;
  private final BlockingQueue<Runnable> requests = new LinkedBlockingQueue<>();
  private final RecentStepBuffer log = new RecentStepBuffer();
  private volatile CompletableFuture<Boolean> paused = new CompletableFuture<>();
  private volatile boolean interrupted;

  // Written by the run's thread, and read by other threads only while it is paused.
  private @Nullable Simulation simulation;
  private @Nullable RunResult result;
  private StopCondition stop = StopCondition.NEVER;
  private boolean running;
  private boolean tracing = true;
  private long events;
  private long time;

  /** Starts the run and pauses it once its nodes have started. */
  PausableRun(Scenario scenario, Protocols protocols, Duration hangTimeout) {
    this.scenario = scenario;
    this.protocols = protocols;
    this.hangTimeout = hangTimeout;
    this.task = pool.submit(this::runLoop);
    awaitPause();
  }

  // These methods execute on the run's thread.

  private RunResult runLoop(SimulationStartListener listener) {
    Simulation run =
        new SimulationFactory(scenario, protocols, listener)
            .start(
                Options.DEFAULT.taping(log),
                List.of((fact, node, at, event) -> stop.on(fact, node)));
    simulation = run;
    run.beforeEach(next -> beforeEvent(run, next));
    updatePosition(run);
    pause();
    result = run.run();
    updatePosition(run);
    while (true) {
      pause();
    }
  }

  private void beforeEvent(Simulation run, long next) {
    if (run.events() != events) {
      updatePosition(run);
    }
    while (interrupted ? log.hasNewSteps() : stop.isReached(events, next)) {
      pause();
    }
    if (!tracing && (interrupted || stop.isNear(events, next))) {
      tracing = true;
      run.trace(true);
    }
  }

  private void updatePosition(Simulation run) {
    events = run.events();
    time = run.now().toNanos();
    log.endStep();
  }

  /** Executes requests until one of them resumes the run. */
  private void pause() {
    running = false;
    paused.complete(true);
    while (!running) {
      try {
        requests.take().run();
      } catch (InterruptedException e) {
        throw new CancellationException();
      }
    }
  }

  // These methods execute on the caller's thread.

  /** Resumes the run and waits until it meets the condition or ends. */
  void resume(StopCondition to) {
    resumeAsync(to);
    awaitPause();
  }

  /** Resumes the run without waiting. Call {@link #awaitPause} before using it again. */
  void resumeAsync(StopCondition to) {
    interrupted = false;
    paused = new CompletableFuture<>();
    requests.add(() -> {
      stop = to;
      log.beginMove();
      tracing = false;
      simulation().trace(false);
      running = true;
    });
  }

  void awaitPause() {
    await(paused);
  }

  /** Pauses the run after its next event. Any thread may call this. */
  void interrupt() {
    interrupted = true;
  }

  /** Evaluates a query on the run's thread while the run is paused. */
  <T> T query(Function<Simulation, T> query) {
    CompletableFuture<T> response = new CompletableFuture<>();
    requests.add(() -> {
      try {
        response.complete(query.apply(simulation()));
      } catch (RuntimeException | Error e) {
        response.completeExceptionally(e);
      }
    });
    return await(response);
  }

  private Simulation simulation() {
    return Objects.requireNonNull(simulation, "the run must be set up before it first pauses");
  }

  private <T> T await(CompletableFuture<T> response) {
    try {
      return response.get(FAST_PATH_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      return watch(response);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
  }

  private <T> T watch(CompletableFuture<T> response) {
    return switch (task.await(hangTimeout, response::isDone)) {
      case WatchdogFuture.End.Stuck<RunResult>(Hang hang) -> {
        close();
        throw new HungRunException(hang);
      }
      case WatchdogFuture.End.Threw<RunResult>(Throwable thrown) -> {
        close();
        throw WatchdogTaskRunner.unchecked(thrown);
      }
      case WatchdogFuture.End.Done<RunResult> done -> response.join();
      case WatchdogFuture.End.Skipped<RunResult> skipped -> response.join();
    };
  }

  long events() {
    return events;
  }

  /** Returns the time of the last event, in virtual nanoseconds. */
  long time() {
    return time;
  }

  /** Returns the result, if the run has ended. */
  Optional<RunResult> result() {
    return Optional.ofNullable(result);
  }

  /** See {@link RecentStepBuffer#newSteps}. */
  List<DebuggerStep> newSteps() {
    return log.newSteps();
  }

  /** See {@link RecentStepBuffer#steps}. */
  List<DebuggerStep> steps() {
    return log.steps();
  }

  @Override
  public void close() {
    interrupt();
    requests.add(() -> {
      throw new CancellationException();
    });
    pool.close();
  }
}
