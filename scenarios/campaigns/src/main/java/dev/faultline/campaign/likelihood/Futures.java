package dev.faultline.campaign.likelihood;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.random.Decision;
import dev.faultline.random.EventFork;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs forks of a failing run in parallel, and keeps the budget. */
final class Futures implements ForkSampler {
  private final FailingRun run;
  private final CancellableTasks tasks;
  private final LikelihoodAnalysis.Budget budget;
  private final Progress progress;
  private long runs;
  private long events;
  private long forks;
  private long eventsOfForks;
  private boolean cutShort;

  Futures(
      FailingRun run, CancellableTasks tasks, LikelihoodAnalysis.Budget budget, Progress progress) {
    this.run = run;
    this.tasks = tasks;
    this.budget = budget;
    this.progress = progress;
  }

  @Override
  public long lastEvent() {
    return run.lastEvent();
  }

  @Override
  public long time(long event) {
    return run.index().time(event);
  }

  @Override
  public List<Decision> decisions(long event) {
    return run.index().decisions(event);
  }

  @Override
  public long remaining() {
    // A fork may fail early, or go on long after the violation's event, as in a recovery phase.
    long eventsPerFork = Math.max(1, forks == 0 ? lastEvent() : eventsOfForks / forks);
    return Math.min(budget.runs() - runs, (budget.events() - events) / eventsPerFork);
  }

  @Override
  public Optional<BitSet> failing(List<List<EventFork>> futures) {
    if (futures.stream().allMatch(future -> run.hasFailedBy(future.getFirst().after()))) {
      BitSet all = new BitSet();
      all.set(0, futures.size());
      return Optional.of(all);
    }
    if (!affords(futures.size())) {
      return Optional.empty();
    }
    List<Function<SimulationStartListener, FailingRun.Future>> work = new ArrayList<>();
    futures.forEach(future -> work.add(listener -> run.fork(future, listener)));
    List<Optional<FailingRun.Future>> ended = tasks.all(work, Progress.NONE);
    BitSet failed = new BitSet();
    for (int i = 0; i < ended.size(); i++) {
      if (ended.get(i).isEmpty()) {
        cutShort = true;
        return Optional.empty();
      }
      spend(ended.get(i).get().events());
      forks++;
      eventsOfForks += ended.get(i).get().events();
      failed.set(i, ended.get(i).get().fails());
    }
    return Optional.of(failed);
  }

  /** Returns whether the budget covers this many runs, and remembers a refusal. */
  boolean affords(int more) {
    boolean affords = more <= remaining();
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
