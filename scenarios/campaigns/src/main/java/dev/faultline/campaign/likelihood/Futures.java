package dev.faultline.campaign.likelihood;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.random.EventFork;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs forks of a failing run in parallel, and keeps the budget. */
final class Futures {
  private final FailingRun run;
  private final CancellableTasks tasks;
  private final LikelihoodAnalysis.Budget budget;
  private final Progress progress;
  private long runs;
  private long events;
  private boolean cutShort;

  Futures(
      FailingRun run, CancellableTasks tasks, LikelihoodAnalysis.Budget budget, Progress progress) {
    this.run = run;
    this.tasks = tasks;
    this.budget = budget;
    this.progress = progress;
  }

  /**
   * Runs one future for each list of forks.
   *
   * @return the indexes of those that fail; empty if the budget does not cover all of them
   */
  Optional<BitSet> failing(List<List<EventFork>> futures) {
    if (!affords(futures.size())) {
      return Optional.empty();
    }
    List<Function<SimulationStartListener, FailingRun.Future>> work = new ArrayList<>();
    futures.forEach(forks -> work.add(listener -> run.fork(forks, listener)));
    List<Optional<FailingRun.Future>> ended = tasks.all(work, Progress.NONE);
    BitSet failed = new BitSet();
    for (int i = 0; i < ended.size(); i++) {
      if (ended.get(i).isEmpty()) {
        cutShort = true;
        return Optional.empty();
      }
      spend(ended.get(i).get().events());
      failed.set(i, ended.get(i).get().fails());
    }
    return Optional.of(failed);
  }

  /** Returns whether the budget covers this many runs, and remembers a refusal. */
  boolean affords(int more) {
    // A future may go on long after the event of the violation, as in a recovery phase.
    long eventsPerRun = Math.max(run.lastEvent(), events / Math.max(1, runs));
    boolean affords =
        runs + more <= budget.runs() && more * eventsPerRun <= budget.events() - events;
    cutShort |= !affords;
    return affords;
  }

  /** Counts a run with this many events. */
  void spend(long ofRun) {
    runs++;
    events += ofRun;
    progress.at(Math.min(1, usedShare()));
  }

  double usedShare() {
    return Math.max((double) runs / budget.runs(), (double) events / budget.events());
  }

  long events() {
    return events;
  }

  long runs() {
    return runs;
  }

  /** Returns whether a measurement was left out, for lack of budget or after an interrupt. */
  boolean isCutShort() {
    return cutShort;
  }
}
