package dev.faultline.campaign;

import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs long tasks in parallel. After cancellation no task starts, and the running ones get a grace
 * period to finish. Results that are complete by then are kept.
 */
public final class CancellableTasks {
  /** The grace period for tasks that stop by themselves after Ctrl-C. Shutdown waits longer. */
  public static final Duration LONG_GRACE = Duration.ofSeconds(15);

  /** The grace period for tasks that do not react to Ctrl-C but may be nearly finished. */
  public static final Duration SHORT_GRACE = Duration.ofSeconds(2);

  private final BooleanSupplier cancelled;
  private final int jobs;
  private final Duration hangTimeout;
  private final Duration grace;

  /**
   * @param jobs the number of tasks that run in parallel
   * @param hangTimeout how long a run may work or wait without an event
   * @param grace how long running tasks may continue after Ctrl-C
   */
  public CancellableTasks(
      BooleanSupplier cancelled, int jobs, Duration hangTimeout, Duration grace) {
    this.cancelled = cancelled;
    this.jobs = jobs;
    this.hangTimeout = hangTimeout;
    this.grace = grace;
  }

  /** Runs one task, and returns empty if it was cancelled. */
  public <T> Optional<T> one(Function<SimulationStartListener, T> work) {
    return all(List.of(work), Progress.NONE).getFirst();
  }

  /**
   * Runs the tasks.
   *
   * @return their results in order; empty for tasks that were cancelled
   * @throws HangException when a run never ends
   */
  public <T> List<Optional<T>> all(
      List<Function<SimulationStartListener, T>> work, Progress progress) {
    return all(work, progress, CancellableTasks::result);
  }

  /**
   * Runs the tasks, and returns how each ended, in order. A hung task keeps a processor busy, so
   * the remaining tasks are skipped once as many have hung as there are jobs.
   */
  public <T> List<WatchdogFuture.End<T>> ends(
      List<Function<SimulationStartListener, T>> work, Progress progress) {
    return all(work, progress, end -> end);
  }

  /** Runs the tasks and converts each outcome. If {@code outcome} throws, all are cancelled. */
  private <T, R> List<R> all(
      List<Function<SimulationStartListener, T>> work,
      Progress progress,
      Function<WatchdogFuture.End<T>, R> outcome) {
    List<R> outcomes = new ArrayList<>();
    BooleanSupplier abandoned = graceIsOver();
    int stuck = 0;
    try (CampaignThreadPool pool = new CampaignThreadPool(jobs)) {
      List<WatchdogFuture<T>> futures =
          work.stream().map(task -> pool.submit(task, cancelled)).toList();
      for (WatchdogFuture<T> future : futures) {
        WatchdogFuture.End<T> end = future.await(hangTimeout, abandoned);
        if (end instanceof WatchdogFuture.End.Stuck<T>) {
          if (++stuck >= jobs) {
            pool.dismiss();
          }
          pool.replaceOne();
        }
        outcomes.add(outcome.apply(end));
        progress.at((double) outcomes.size() / futures.size());
      }
    }
    return outcomes;
  }

  private BooleanSupplier graceIsOver() {
    return new BooleanSupplier() {
      private long since;

      @Override
      public boolean getAsBoolean() {
        if (since == 0 && cancelled.getAsBoolean()) {
          since = System.nanoTime();
        }
        return since != 0 && System.nanoTime() - since > grace.toNanos();
      }
    };
  }

  private static <T> Optional<T> result(WatchdogFuture.End<T> end) {
    return end instanceof WatchdogFuture.End.Skipped<T>
        ? Optional.empty()
        : Optional.of(WatchdogTaskRunner.result(end));
  }
}
