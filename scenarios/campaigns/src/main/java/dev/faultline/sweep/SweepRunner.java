package dev.faultline.sweep;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.campaign.Shift;
import dev.faultline.campaign.WatchedCall;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.Reserve;
import dev.faultline.execution.Vigil;
import dev.faultline.scenario.Protocols;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Executes the runs of a sweep that are not stored yet, and stores each one as it finishes. */
public final class SweepRunner {
  /** So many runs are handed out together. After trouble with one of them, no more are. */
  private static final int BATCH = 256;

  private final Protocols protocols;
  private final SweepStore store;
  private final Listener listener;
  private final Map<String, RunSummary> done = new ConcurrentHashMap<>();
  private final List<Unended> unended = new ArrayList<>();
  private final List<Shift.End.Threw<?>> errors = new ArrayList<>();
  private volatile @Nullable IOException unwritable;
  private int reused;

  /** A run whose code never returned. */
  public record Unended(Sweep.Run run, Hang hang) {}

  /** Receives the progress of a sweep, and can cancel it. */
  public interface Listener {
    /** Is called before a number of runs start. The task is closed when they are over. */
    ProgressMonitor.Task started(int runs);

    /** Is called from any thread when a run has finished. */
    void finished(Sweep sweep, Sweep.Run run, RunSummary summary);

    /** Returns whether the sweep is to end early. */
    boolean isCancelled();
  }

  public SweepRunner(Protocols protocols, SweepStore store, Listener listener) {
    this.protocols = protocols;
    this.store = store;
    this.listener = listener;
  }

  /** Goes on until all is done, Ctrl-C is pressed, or there is trouble. */
  public SweepResult run(Sweep sweep, int jobs, Duration patience) throws IOException {
    done.putAll(store.open(sweep));
    List<Sweep.Run> left = store.left(sweep, done);
    reused = Math.toIntExact(sweep.size() - left.size());

    CancellableTasks pieces =
        new CancellableTasks(listener::isCancelled, jobs, patience, CancellableTasks.SHORT_GRACE);
    runAll(sweep, left, pieces);
    // Heat maps are kept at the focus alone: if it moves, one run of each line is done again.
    Sweep focused = sweep.result(done).focused();
    runAll(focused, store.left(focused, done), pieces);
    return focused.result(done);
  }

  private void runAll(Sweep sweep, List<Sweep.Run> left, CancellableTasks pieces)
      throws IOException {
    try (ProgressMonitor.Task bar = listener.started(left.size())) {
      for (int i = 0; i < left.size() && goesOn(); i += BATCH) {
        int before = i;
        List<Sweep.Run> batch = left.subList(i, Math.min(left.size(), i + BATCH));
        runBatch(
            sweep, batch, pieces, share -> bar.at((before + share * batch.size()) / left.size()));
      }
    }
    IOException trouble = unwritable;
    if (trouble != null) {
      throw trouble;
    }
  }

  private boolean goesOn() {
    return unended.isEmpty() && errors.isEmpty() && !isCancelled();
  }

  private boolean isCancelled() {
    return unwritable != null || listener.isCancelled();
  }

  private void runBatch(
      Sweep sweep, List<Sweep.Run> batch, CancellableTasks pieces, Progress progress) {
    List<Shift.End<RunSummary>> ends =
        pieces.ends(batch.stream().map(run -> piece(sweep, run)).toList(), progress);
    for (int i = 0; i < ends.size(); i++) {
      if (ends.get(i) instanceof Shift.End.Stuck<RunSummary>(Hang hang)) {
        unended.add(new Unended(batch.get(i), hang));
      } else if (ends.get(i) instanceof Shift.End.Threw<RunSummary> error
          && !(error.thrown() instanceof CancellationException)) {
        errors.add(error);
      }
    }
  }

  /** A run goes on after a violation, so that all are measured over the same time. */
  private Function<Vigil, RunSummary> piece(Sweep sweep, Sweep.Run run) {
    return vigil -> {
      Execution execution =
          new Execution(run.point().scenario().withSeed(run.seed()), protocols, true);
      return keep(sweep, run, execution.watchedBy(vigil).run(share -> stopIfCancelled()));
    };
  }

  private void stopIfCancelled() {
    if (isCancelled()) {
      throw new CancellationException();
    }
  }

  private RunSummary keep(Sweep sweep, Sweep.Run run, CompletedRun completed) {
    if (Reserve.isNeededAfter(completed.result())) {
      // That is up to the machine and the other jobs: kept, it would outlast a larger heap.
      throw new OutOfMemoryError();
    }
    if (Thread.currentThread().isInterrupted()) {
      // It was reported as hanging, and came to an end only because of that.
      throw new CancellationException();
    }
    RunSummary summary = RunSummary.of(completed);
    done.put(run.key(), summary);
    try {
      store.keep(sweep, run, summary, completed.result());
    } catch (IOException e) {
      unwritable = e;
    }
    listener.finished(sweep, run, summary);
    return summary;
  }

  /** How many runs were there from before. */
  public int reused() {
    return reused;
  }

  /** The first run that never ended. */
  public Optional<Unended> unended() {
    return unended.stream().findFirst();
  }

  /** Throws what a run threw, such as a lack of memory; for when the others have been told of. */
  public void rethrow() {
    errors.forEach(WatchedCall::result);
  }
}
