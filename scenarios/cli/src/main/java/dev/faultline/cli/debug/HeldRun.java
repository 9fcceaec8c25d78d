package dev.faultline.cli.debug;

import dev.faultline.campaign.Crew;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.Shift;
import dev.faultline.campaign.WatchedCall;
import dev.faultline.execution.RunSetup;
import dev.faultline.execution.Vigil;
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
 * A whole run that stands still between two events until it is told to go on.
 *
 * <p>It has a thread of its own, which waits inside the run. So everything can be stepped through,
 * the recovery after the faults too, and code that never returns can be left behind.
 */
final class HeldRun implements AutoCloseable {
  /** Nearly every move is over by then, and nobody has to ask what the thread does. */
  private static final int UNSUSPICIOUS_MILLIS = 500;

  private final Scenario scenario;
  private final Protocols protocols;
  private final Duration patience;
  private final Crew crew = new Crew(1);
  private final Shift<RunResult> shift;
  private final BlockingQueue<Runnable> orders = new LinkedBlockingQueue<>();
  private final StepLog log = new StepLog();
  private volatile CompletableFuture<Boolean> stands = new CompletableFuture<>();
  private volatile boolean interrupted;

  // What the thread of the run writes, and others read while it stands.
  private @Nullable Simulation simulation;
  private @Nullable RunResult result;
  private Stop stop = Stop.NEVER;
  private boolean goes;
  private boolean listens = true;
  private long events;
  private long time;

  /**
   * Sets the run up; it stands when its nodes have started.
   *
   * @param patience how long code may work or wait without an event
   */
  HeldRun(Scenario scenario, Protocols protocols, Duration patience) {
    this.scenario = scenario;
    this.protocols = protocols;
    this.patience = patience;
    this.shift = crew.submit(this::live);
    arrive();
  }

  // On the thread of the run.

  private RunResult live(Vigil vigil) {
    Simulation run =
        new RunSetup(scenario, protocols, vigil)
            .start(
                Options.DEFAULT.taping(log),
                List.of((fact, node, at, event) -> stop.on(fact, node)));
    simulation = run;
    run.beforeEach(next -> pass(run, next));
    note(run);
    stand();
    result = run.run();
    note(run);
    while (true) {
      stand();
    }
  }

  private void pass(Simulation run, long next) {
    if (run.events() != events) {
      note(run);
    }
    while (interrupted ? log.hasNews() : stop.isReached(events, next)) {
      stand();
    }
    if (!listens && (interrupted || stop.isNear(events, next))) {
      listens = true;
      run.trace(true);
    }
  }

  private void note(Simulation run) {
    events = run.events();
    time = run.now().toNanos();
    log.endStep();
  }

  /** Does what it is told to until that is to go on. */
  private void stand() {
    goes = false;
    stands.complete(true);
    while (!goes) {
      try {
        orders.take().run();
      } catch (InterruptedException e) {
        throw new CancellationException();
      }
    }
  }

  // On the thread of whoever looks.

  /** Goes on to a stop, or to the end. */
  void goOn(Stop to) {
    send(to);
    arrive();
  }

  /** Goes on, while others do something else. Nothing else may be asked of it until it arrives. */
  void send(Stop to) {
    interrupted = false;
    stands = new CompletableFuture<>();
    orders.add(() -> {
      stop = to;
      log.beginMove();
      listens = false;
      simulation().trace(false);
      goes = true;
    });
  }

  /** Waits until it stands. */
  void arrive() {
    await(stands);
  }

  /** Lets a run that goes on stand still after its next event; for other threads. */
  void interrupt() {
    interrupted = true;
  }

  /** Asks something of the run while it stands. */
  <T> T ask(Function<Simulation, T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    orders.add(() -> {
      try {
        answer.complete(question.apply(simulation()));
      } catch (RuntimeException | Error e) {
        answer.completeExceptionally(e);
      }
    });
    return await(answer);
  }

  private Simulation simulation() {
    return Objects.requireNonNull(simulation, "set up before it first stands");
  }

  private <T> T await(CompletableFuture<T> answer) {
    try {
      return answer.get(UNSUSPICIOUS_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      return watch(answer);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
  }

  private <T> T watch(CompletableFuture<T> answer) {
    return switch (shift.await(patience, answer::isDone)) {
      case Shift.End.Stuck<RunResult>(Hang hang) -> {
        close();
        throw new Stuck(hang);
      }
      case Shift.End.Threw<RunResult>(Throwable thrown) -> {
        close();
        throw WatchedCall.unchecked(thrown);
      }
      case Shift.End.Done<RunResult> done -> answer.join();
      case Shift.End.Skipped<RunResult> skipped -> answer.join();
    };
  }

  /** How many events there were. */
  long events() {
    return events;
  }

  /** When the last of them was, virtual nanoseconds. */
  long time() {
    return time;
  }

  /** How it ended, if it has. */
  Optional<RunResult> result() {
    return Optional.ofNullable(result);
  }

  /** What the last move brought: its latest steps, and what was lost after its last event. */
  List<Step> news() {
    return log.news();
  }

  /** The latest steps of the last move; empty when its last event was not told. */
  List<Step> steps() {
    return log.steps();
  }

  @Override
  public void close() {
    interrupt();
    orders.add(() -> {
      throw new CancellationException();
    });
    crew.close();
  }
}
