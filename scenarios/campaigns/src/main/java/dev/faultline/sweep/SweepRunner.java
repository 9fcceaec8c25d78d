package dev.faultline.sweep;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.campaign.WatchdogFuture;
import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Executes the runs of a sweep that are not stored yet, and stores each one as it finishes. */
public final class SweepRunner {
  /** The number of runs per batch. No further batch starts after a hang or an error. */
  private static final int BATCH = 256;

  private final Protocols protocols;
  private final SweepStore store;
  private final Listener listener;
  private final Map<String, RunSummary> done = new ConcurrentHashMap<>();
  private final List<Unended> unended = new ArrayList<>();
  private final List<Failed> errors = new ArrayList<>();
  private volatile @Nullable IOException writeFailure;
  private int reused;

  /** A run whose code never returned. */
  public record Unended(Sweep.Run run, Hang hang) {}

  /** A run that threw an error, such as out of memory. */
  public record Failed(Sweep.Run run, WatchdogFuture.End.Threw<?> error) {}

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

  /** Runs the sweep until it is complete, is cancelled, or hits a hang or an error. */
  public SweepResult run(Sweep sweep, int jobs, Duration hangTimeout) throws IOException {
    return runWithCharts(sweep, resume(sweep), run -> true, tasks(jobs, hangTimeout));
  }

  /** Runs and stores some of the sweep's runs, and returns how many of them are done. */
  public long runRange(Sweep sweep, List<Sweep.Run> range, int jobs, Duration hangTimeout)
      throws IOException {
    Set<String> keys = range.stream().map(Sweep.Run::key).collect(Collectors.toSet());
    done.putAll(store.open(sweep));
    runAll(sweep, left(sweep, run -> keys.contains(run.key())), tasks(jobs, hangTimeout));
    return range.stream().filter(this::isDone).count();
  }

  /** Returns the runs that are not stored yet, and counts the others as reused. */
  public List<Sweep.Run> resume(Sweep sweep) throws IOException {
    done.putAll(store.open(sweep));
    List<Sweep.Run> left = store.left(sweep, done);
    reused = Math.toIntExact(sweep.size() - left.size());
    return left;
  }

  /** Adds a run that finished elsewhere to the result of {@link #merge}, without storing it. */
  public void add(Sweep.Run run, RunSummary summary) {
    done.put(run.key(), summary);
  }

  /** Returns the result of the finished runs. It repeats only those whose charts lack data. */
  public SweepResult merge(Sweep sweep, int jobs, Duration hangTimeout) throws IOException {
    done.putAll(store.open(sweep));
    return runWithCharts(sweep, left(sweep, this::isDone), this::isDone, tasks(jobs, hangTimeout));
  }

  private SweepResult runWithCharts(
      Sweep sweep, List<Sweep.Run> left, Predicate<Sweep.Run> wanted, CancellableTasks tasks)
      throws IOException {
    runAll(sweep, left, tasks);
    // Heat maps are stored only at the focus. If it moves, one run per line is repeated.
    Sweep focused = sweep.result(done).focused();
    runAll(focused, left(focused, wanted), tasks);
    return focused.result(done);
  }

  private List<Sweep.Run> left(Sweep sweep, Predicate<Sweep.Run> wanted) throws IOException {
    return store.left(sweep, done).stream().filter(wanted).toList();
  }

  private boolean isDone(Sweep.Run run) {
    return done.containsKey(run.key());
  }

  private CancellableTasks tasks(int jobs, Duration hangTimeout) {
    return new CancellableTasks(
        listener::isCancelled, jobs, hangTimeout, CancellableTasks.SHORT_GRACE);
  }

  private void runAll(Sweep sweep, List<Sweep.Run> left, CancellableTasks tasks)
      throws IOException {
    try (ProgressMonitor.Task bar = listener.started(left.size())) {
      for (int i = 0; i < left.size() && shouldContinue(); i += BATCH) {
        int before = i;
        List<Sweep.Run> batch = left.subList(i, Math.min(left.size(), i + BATCH));
        runBatch(
            sweep, batch, tasks, share -> bar.at((before + share * batch.size()) / left.size()));
      }
    }
    IOException failure = writeFailure;
    if (failure != null) {
      throw failure;
    }
  }

  private boolean shouldContinue() {
    return unended.isEmpty() && errors.isEmpty() && !isCancelled();
  }

  private boolean isCancelled() {
    return writeFailure != null || listener.isCancelled();
  }

  private void runBatch(
      Sweep sweep, List<Sweep.Run> batch, CancellableTasks tasks, Progress progress) {
    List<WatchdogFuture.End<RunSummary>> ends =
        tasks.ends(batch.stream().map(run -> task(sweep, run)).toList(), progress);
    for (int i = 0; i < ends.size(); i++) {
      if (ends.get(i) instanceof WatchdogFuture.End.Stuck<RunSummary>(Hang hang)) {
        unended.add(new Unended(batch.get(i), hang));
      } else if (ends.get(i) instanceof WatchdogFuture.End.Threw<RunSummary> error
          && !(error.thrown() instanceof CancellationException)) {
        errors.add(new Failed(batch.get(i), error));
      }
    }
  }

  /**
   * Returns the task that executes and stores one run of the sweep. The run continues after a
   * violation, so that all runs are measured over the same period.
   */
  private Function<SimulationStartListener, RunSummary> task(Sweep sweep, Sweep.Run run) {
    return simulationListener -> {
      Execution execution =
          new Execution(run.point().scenario().withSeed(run.seed()), protocols, true)
              .allowingUntestedRuns();
      return keep(
          sweep, run, execution.withListener(simulationListener).run(share -> stopIfCancelled()));
    };
  }

  private void stopIfCancelled() {
    if (isCancelled()) {
      throw new CancellationException();
    }
  }

  private RunSummary keep(Sweep sweep, Sweep.Run run, CompletedRun completed) {
    if (OutOfMemoryReserve.isNeededAfter(completed.result())) {
      // This depends on the heap and the other jobs, so the result must not be stored.
      throw new OutOfMemoryError();
    }
    if (Thread.currentThread().isInterrupted()) {
      // The run was reported as hung, and ended only because it was interrupted.
      throw new CancellationException();
    }
    RunSummary summary = RunSummary.of(completed);
    done.put(run.key(), summary);
    try {
      store.keep(sweep, run, summary, completed.result());
    } catch (IOException e) {
      writeFailure = e;
    }
    listener.finished(sweep, run, summary);
    return summary;
  }

  /** Returns the number of stored runs that were reused. */
  public int reused() {
    return reused;
  }

  /** Returns the first run that hung, if any. */
  public Optional<Unended> unended() {
    return unended.stream().findFirst();
  }

  /** Rethrows the first error of a run, such as out of memory. Call it after reporting results. */
  public void rethrow() {
    errors.forEach(failed -> WatchdogTaskRunner.result(failed.error()));
  }

  /** Returns the first run that threw an error, if any. */
  public Optional<Failed> failed() {
    return errors.stream().findFirst();
  }
}
