package dev.faultline.cli;

import dev.faultline.campaign.Hang;
import dev.faultline.campaign.Shift;
import dev.faultline.cli.sweep.SweepFolder;
import dev.faultline.cli.terminal.Figures;
import dev.faultline.cli.terminal.LateBar;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.Reserve;
import dev.faultline.execution.Vigil;
import dev.faultline.scenario.Protocols;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepResult;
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

/** Does the runs of a sweep that are not done yet, and keeps each as it ends. */
final class SweepWork {
  /** So many runs are handed out together. After trouble with one of them, no more are. */
  private static final int BATCH = 256;

  private final Surroundings surroundings;
  private final Protocols protocols;
  private final Optional<SweepFolder> folder;
  private final SweepLog log;
  private final Map<String, RunSummary> done = new ConcurrentHashMap<>();
  private final List<Unended> unended = new ArrayList<>();
  private final List<Shift.End.Threw<?>> errors = new ArrayList<>();
  private volatile @Nullable IOException unwritable;
  private int reused;

  /** A run whose code never returned. */
  record Unended(Sweep.Run run, Hang hang) {}

  SweepWork(
      Surroundings surroundings, Protocols protocols, Optional<SweepFolder> folder, SweepLog log) {
    this.log = log;
    this.surroundings = surroundings;
    this.protocols = protocols;
    this.folder = folder;
  }

  /** Goes on until all is done, Ctrl-C is pressed, or there is trouble. */
  SweepResult run(Sweep sweep, int jobs, Duration patience) throws IOException {
    if (folder.isPresent()) {
      done.putAll(folder.get().open(sweep));
    }
    List<Sweep.Run> left = left(sweep);
    reused = Math.toIntExact(sweep.size() - left.size());
    surroundings.interruption().listen();
    Pieces pieces = new Pieces(surroundings.interruption(), jobs, patience, Pieces.A_MOMENT);
    runAll(sweep, left, pieces);
    // Heat maps are kept at the focus alone: if it moves, one run of each line is done again.
    Sweep focused = sweep.result(done).focused();
    runAll(focused, left(focused), pieces);
    return focused.result(done);
  }

  private List<Sweep.Run> left(Sweep sweep) throws IOException {
    return folder.isPresent()
        ? folder.get().left(sweep, done)
        : sweep.runs().stream().filter(run -> !done.containsKey(run.key())).toList();
  }

  private void runAll(Sweep sweep, List<Sweep.Run> left, Pieces pieces) throws IOException {
    log.expect(left.size());
    try (LateBar bar = surroundings.bar(Figures.count(left.size(), "run"))) {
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
    return unwritable != null || surroundings.interruption().happened();
  }

  private void runBatch(Sweep sweep, List<Sweep.Run> batch, Pieces pieces, Progress progress) {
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
      if (folder.isPresent()) {
        folder.get().keep(sweep, run, summary, completed.result());
      }
    } catch (IOException e) {
      unwritable = e;
    }
    log.finished(sweep, run, summary);
    return summary;
  }

  /** How many runs were there from before. */
  int reused() {
    return reused;
  }

  /** The first run that never ended. */
  Optional<Unended> unended() {
    return unended.stream().findFirst();
  }

  /** Throws what a run threw, such as a lack of memory; for when the others have been told of. */
  void rethrow() {
    errors.forEach(Watched::result);
  }
}
