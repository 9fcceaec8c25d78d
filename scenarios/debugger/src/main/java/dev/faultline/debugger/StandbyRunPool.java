package dev.faultline.debugger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A pool of standby runs: copies of the debugged run that are paused at fixed events, so that any
 * event is a short replay away.
 *
 * <p>A background thread advances them while the debugger waits for input. Other threads use them
 * only after it has finished.
 */
final class StandbyRunPool implements AutoCloseable {
  /**
   * The number of events between two standby runs: few enough to replay quickly, while three such
   * runs cover a million events. More would cost memory: a paused run holds about 40 bytes per past
   * event, or 60 MB for these three.
   */
  static final long SPACING = 250_000;

  private static final int POSITIONS = 3;

  /** How many events behind the cursor an extra standby run waits, to make stepping back fast. */
  private static final long BEHIND = 1_000;

  private final Supplier<PausableRun> start;
  private final long spacing;
  private final ExecutorService prefetcher =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("standby runs").factory());
  private final List<PausableRun> waiting = new ArrayList<>();
  private long known;
  private Future<?> prefetch = CompletableFuture.completedFuture(true);
  private volatile @Nullable PausableRun moving;
  private volatile boolean halted;

  /**
   * @param start creates a run that is paused at its start
   * @param spacing the number of events between standby runs
   * @param known the last event that standby runs may reach ahead of the user
   */
  StandbyRunPool(Supplier<PausableRun> start, long spacing, long known) {
    this.start = start;
    this.spacing = spacing;
    this.known = known;
  }

  /** Starts advancing the standby runs in the background, given the cursor's event number. */
  void startPrefetch(long here) {
    halted = false;
    prefetch = prefetcher.submit(() -> fillPositions(here));
  }

  /** Pauses the standby runs wherever they are. */
  void stopPrefetch() {
    halted = true;
    PausableRun present = moving;
    if (present != null) {
      present.interrupt();
    }
  }

  void add(PausableRun run) {
    awaitPrefetch();
    waiting.add(run);
  }

  /**
   * Removes and returns the run closest to the target without being past it, or starts a new one. A
   * run exactly at the target qualifies only if it traced its last step.
   */
  PausableRun take(ToLongFunction<PausableRun> measure, long target) {
    awaitPrefetch();
    List<PausableRun> fit = new ArrayList<>(waiting);
    fit.removeIf(run -> measure.applyAsLong(run) == target && run.steps().isEmpty());
    PausableRun run = farthest(fit, measure, target).orElseGet(start);
    waiting.remove(run);
    return run;
  }

  private void awaitPrefetch() {
    try {
      prefetch.get();
    } catch (ExecutionException e) {
      // A standby run failed. The user sees the failure on reaching that event.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
  }

  private static Optional<PausableRun> farthest(
      List<PausableRun> runs, ToLongFunction<PausableRun> measure, long target) {
    return runs.stream()
        .filter(run -> measure.applyAsLong(run) <= target)
        .max(Comparator.comparingLong(measure));
  }

  /**
   * Advances the nearest earlier run to each wanted position. If runs are too few, the position
   * left without one is thus the earliest, which a new run reaches quickly.
   */
  void fillPositions(long here) {
    known = Math.max(known, here);
    List<PausableRun> free = new ArrayList<>(waiting);
    for (long position : positions(here)) {
      if (halted) {
        return;
      }
      if (position <= known) {
        PausableRun run =
            farthest(free, PausableRun::events, position + BEHIND - 1).orElseGet(start);
        free.remove(run);
        waiting.remove(run);
        advance(run, position);
        waiting.add(run);
      }
    }
    waiting.removeAll(free);
    free.forEach(PausableRun::close);
  }

  /** Returns the event numbers at which standby runs should wait, the most useful first. */
  private List<Long> positions(long here) {
    List<Long> positions = new ArrayList<>();
    if (here > spacing / 2) {
      positions.add(here - BEHIND);
    }
    for (int i = POSITIONS; i > 0; i--) {
      positions.add(i * spacing);
    }
    return positions;
  }

  private void advance(PausableRun run, long position) {
    if (run.events() >= position) {
      return;
    }
    moving = run;
    run.resumeAsync(StopCondition.atEvent(position));
    if (halted) {
      run.interrupt();
    }
    run.awaitPause();
    moving = null;
    run.result().ifPresent(over -> known = over.events());
  }

  @Override
  public void close() {
    stopPrefetch();
    prefetcher.execute(() -> waiting.forEach(PausableRun::close));
    prefetcher.shutdown();
  }
}
