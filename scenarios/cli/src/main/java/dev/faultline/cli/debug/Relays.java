package dev.faultline.cli.debug;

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
 * Runs of the same scenario that wait along its way, as fresh horses did, so that any event is near
 * one of them. They get there one after the other, while somebody reads and types.
 *
 * <p>A thread leads them there. Others touch them only when it is done.
 */
final class Relays implements AutoCloseable {
  /**
   * Nobody waits long for a quarter of a million events, so that a run of a million has three
   * stations. A longer one has no more: a run that waits keeps some 40 bytes for each event behind
   * it, which makes 60 MB for the three.
   */
  static final long APART = 250_000;

  private static final int STATIONS = 3;

  /** One more waits so many events behind the place where somebody is, who may want to go back. */
  private static final long BEHIND = 1_000;

  private final Supplier<HeldRun> start;
  private final long apart;
  private final ExecutorService leader =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("relays").factory());
  private final List<HeldRun> waiting = new ArrayList<>();
  private long known;
  private Future<?> errand = CompletableFuture.completedFuture(true);
  private volatile @Nullable HeldRun moving;
  private volatile boolean halted;

  /**
   * @param start gives a run that stands at its beginning
   * @param apart so many events are between two stations
   * @param known up to this event runs may go where nobody has been yet
   */
  Relays(Supplier<HeldRun> start, long apart, long known) {
    this.start = start;
    this.apart = apart;
    this.known = known;
  }

  /**
   * Sends runs to their stations, while others do something else.
   *
   * @param here where somebody is
   */
  void send(long here) {
    halted = false;
    errand = leader.submit(() -> man(here));
  }

  /** Lets them stand still, wherever they are. */
  void halt() {
    halted = true;
    HeldRun present = moving;
    if (present != null) {
      present.interrupt();
    }
  }

  /** Takes in a run that stands somewhere. */
  void give(HeldRun run) {
    awaitErrand();
    waiting.add(run);
  }

  /**
   * Hands out the run that has come the farthest, and not too far; a new one where there is none.
   * If it stands at the target itself, it can tell what happened there.
   */
  HeldRun take(ToLongFunction<HeldRun> measure, long target) {
    awaitErrand();
    List<HeldRun> fit = new ArrayList<>(waiting);
    fit.removeIf(run -> measure.applyAsLong(run) == target && run.steps().isEmpty());
    HeldRun run = farthest(fit, measure, target).orElseGet(start);
    waiting.remove(run);
    return run;
  }

  private void awaitErrand() {
    try {
      errand.get();
    } catch (ExecutionException e) {
      // A run failed where nobody is. Whoever goes there is told.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
  }

  private static Optional<HeldRun> farthest(
      List<HeldRun> runs, ToLongFunction<HeldRun> measure, long target) {
    return runs.stream()
        .filter(run -> measure.applyAsLong(run) <= target)
        .max(Comparator.comparingLong(measure));
  }

  /**
   * Lets a run go to each station. It is the one that has come the farthest, so that a gap moves
   * towards the start, where a new run fills it.
   */
  void man(long here) {
    known = Math.max(known, here);
    List<HeldRun> free = new ArrayList<>(waiting);
    for (long station : stations(here)) {
      if (halted) {
        return;
      }
      if (station <= known) {
        HeldRun run = farthest(free, HeldRun::events, station + BEHIND - 1).orElseGet(start);
        free.remove(run);
        waiting.remove(run);
        lead(run, station);
        waiting.add(run);
      }
    }
    waiting.removeAll(free);
    free.forEach(HeldRun::close);
  }

  /** The most urgent first. */
  private List<Long> stations(long here) {
    List<Long> stations = new ArrayList<>();
    if (here > apart / 2) {
      stations.add(here - BEHIND);
    }
    for (int i = STATIONS; i > 0; i--) {
      stations.add(i * apart);
    }
    return stations;
  }

  private void lead(HeldRun run, long station) {
    if (run.events() >= station) {
      return;
    }
    moving = run;
    run.send(Stop.atEvent(station));
    if (halted) {
      run.interrupt();
    }
    run.arrive();
    moving = null;
    run.result().ifPresent(over -> known = over.events());
  }

  @Override
  public void close() {
    halt();
    leader.execute(() -> waiting.forEach(HeldRun::close));
    leader.shutdown();
  }
}
