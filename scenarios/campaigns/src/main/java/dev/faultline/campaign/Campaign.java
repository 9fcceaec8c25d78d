package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.campaign.search.Strategy.Trial;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.execution.SimulationStartListener;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario under many seeds in parallel.
 *
 * <p>Seeds run in generations of fixed size. The scenarios of a generation are created in seed
 * order unless the strategy is stateless, run by any free thread, and counted in seed order, so the
 * result does not depend on the number of threads. When the campaign ends early, later seeds that
 * have already run are discarded.
 */
public final class Campaign {
  /** Seeds per batch: enough to keep all threads busy, few enough for a strategy to learn early. */
  static final int GENERATION = 128;

  private final CampaignSettings settings;
  private final Strategy strategy;
  private final SeedRunner runner;
  private final CampaignWatcher watcher;
  private final CampaignThreadPool pool;
  private final int generationSize;
  private final Predicate<SeedRun> isLast;
  private final OutOfMemoryReserve memoryReserve = new OutOfMemoryReserve();
  private final long began = System.nanoTime();

  private final FailureGrouper groups = new FailureGrouper();
  private final RunSampler<SampledRun> sample = new RunSampler<>();
  private final SeedOutcomeCounter tally;
  private final SortedSet<Integer> coveredBlocks = new TreeSet<>();

  /** The failed seeds of a campaign with a failure limit, counted or not. Workers add to it. */
  private final SortedSet<Long> failedSeeds = new ConcurrentSkipListSet<>();

  private long clientBusy;
  private long events;
  private long simulatedNanos;
  private long recoveryNanos;
  private boolean outOfMemory;
  private @Nullable CampaignEnd end;

  /** A seed that was submitted to the worker pool, and whose result has not been counted yet. */
  private record Pending(long seed, WatchdogFuture<Completed> future) {}

  private record Completed(Trial trial, SeedRun run) {}

  /** Carries an exception of the strategy to the caller, because it is no failure of a run. */
  private static final class GenerationException extends RuntimeException {
    private final RuntimeException original;

    GenerationException(RuntimeException original) {
      super(original);
      this.original = original;
    }
  }

  Campaign(
      CampaignSettings settings,
      Strategy strategy,
      Collection<String> facts,
      SeedRunner runner,
      CampaignWatcher watcher,
      int generationSize,
      Predicate<SeedRun> isLast) {
    this.settings = settings;
    this.strategy = strategy;
    this.runner = runner;
    this.watcher = watcher;
    this.generationSize = generationSize;
    this.isLast = isLast;
    this.pool = new CampaignThreadPool(settings.jobs());
    this.tally = new SeedOutcomeCounter(facts);
  }

  /**
   * Runs a campaign.
   *
   * @param strategy a new instance, which chooses the scenarios
   * @param facts the kinds of facts that the system can report, as far as they are known
   */
  public static CampaignResult run(
      CampaignSettings settings,
      Strategy strategy,
      Collection<String> facts,
      SeedRunner runner,
      CampaignWatcher watcher) {
    return new Campaign(settings, strategy, facts, runner, watcher, GENERATION, run -> false)
        .runToEnd();
  }

  /**
   * Runs a campaign one seed at a time, so that no seed after the last counted one is started.
   *
   * @param isLast receives each run in seed order, and returns true to end the campaign with {@link
   *     CampaignEnd.EnoughFailures}
   */
  public static CampaignResult runUntil(
      CampaignSettings settings, Strategy strategy, SeedRunner runner, Predicate<SeedRun> isLast) {
    return new Campaign(settings, strategy, List.of(), runner, CampaignWatcher.NONE, 1, isLast)
        .runToEnd();
  }

  CampaignResult runToEnd() {
    try (pool) {
      for (long from = 0; end == null && from < settings.seeds().count(); from += generationSize) {
        runGeneration(settings.seeds().slice(from, generationSize).toArray());
      }
    } catch (HangException generating) {
      end = new CampaignEnd.Stuck(generating.hang());
    } catch (OutOfMemoryError full) {
      end = new CampaignEnd.Broke(settings.seeds().first() + tally.counts().total(), full);
    }
    return result();
  }

  /** Returns the result of the seeds that have been counted so far. */
  CampaignResult result() {
    return new CampaignResult(
        end == null ? new CampaignEnd.AllSeeds() : end,
        tally.counts(),
        groups.all(),
        tally.coverage(),
        sample.runs(),
        events,
        simulatedNanos,
        System.nanoTime() - began,
        clientBusy,
        recoveryNanos,
        List.copyOf(coveredBlocks),
        tally.undecided(),
        tally.faults());
  }

  private void runGeneration(long[] seeds) {
    if (watcher.interrupts()) {
      // Otherwise short seeds could all end before this thread first waits for one.
      pool.dismiss();
    }
    Deque<Pending> pending = new ArrayDeque<>();
    for (long seed : seeds) {
      countWhile(pending, earlier -> strategy.needs(seed, earlier));
      if (end != null) {
        return;
      }
      Supplier<Trial> trial = trial(seed);
      pending.add(
          new Pending(
              seed,
              pool.submit(
                  listener -> run(listener, seed, trial.get()),
                  () -> followsEnoughFailures(seed))));
    }
    countWhile(pending, any -> true);
  }

  /** Counts seeds in order, up to the last one that is wanted. */
  private void countWhile(Deque<Pending> pending, LongPredicate isWanted) {
    while (end == null && pending.stream().anyMatch(each -> isWanted.test(each.seed()))) {
      Pending next = pending.remove();
      awaitAndCount(next.seed(), next.future());
      if (outOfMemory) {
        pending.addFirst(next);
        abortOutOfMemory(pending);
      }
    }
  }

  /** Leaves the generation to the workers if possible: one thread could not keep many busy. */
  private Supplier<Trial> trial(long seed) {
    if (!strategy.isStateless()) {
      Trial trial = strategy.next(seed);
      return () -> trial;
    }
    return () -> {
      try {
        return strategy.next(seed);
      } catch (RuntimeException e) {
        throw new GenerationException(e);
      }
    };
  }

  /** Returns whether the campaign will end before this seed, once earlier ones are counted. */
  private boolean followsEnoughFailures(long seed) {
    long limit = settings.stopAfter().orElse(Long.MAX_VALUE);
    // The size of a head set takes linear time.
    return failedSeeds.size() >= limit && failedSeeds.headSet(seed).size() >= limit;
  }

  private Completed run(SimulationStartListener listener, long seed, Trial trial) {
    SeedRun run = runner.withAddedListener(listener).run(trial.scenario(), trial.observer());
    if (run.failed() && settings.stopAfter().isPresent()) {
      failedSeeds.add(seed);
    }
    if (OutOfMemoryReserve.isNeededAfter(run.result())) {
      pool.dismiss();
    }
    return new Completed(trial, run);
  }

  private void awaitAndCount(long seed, WatchdogFuture<Completed> future) {
    switch (future.await(settings.hangTimeout(), this::isInterrupted)) {
      case WatchdogFuture.End.Done<Completed>(Completed(Trial trial, SeedRun run)) -> {
        outOfMemory = OutOfMemoryReserve.isNeededAfter(run.result());
        if (!outOfMemory) {
          count(seed, trial, run);
        }
      }
      case WatchdogFuture.End.Skipped<Completed> skipped -> {
        boolean interrupted = watcher.interrupts() || Thread.currentThread().isInterrupted();
        end = interrupted ? new CampaignEnd.Interrupted() : new CampaignEnd.TimeUp();
        // A later seed may have used the memory up before this one began.
        outOfMemory = !interrupted && !settings.isUp(began);
      }
      case WatchdogFuture.End.Stuck<Completed>(Hang hang) -> end = new CampaignEnd.Stuck(hang);
      case WatchdogFuture.End.Threw<Completed>(GenerationException failure) ->
          throw failure.original;
      case WatchdogFuture.End.Threw<Completed>(Throwable thrown) -> {
        outOfMemory = thrown instanceof OutOfMemoryError;
        end = new CampaignEnd.Broke(seed, thrown);
      }
    }
  }

  /**
   * Ends the campaign when memory is exhausted, and counts the first run in which the system under
   * test ran out of memory. It waits for the runs in progress before it releases the memory
   * reserve, so that they cannot use it up.
   */
  private void abortOutOfMemory(Collection<Pending> pending) {
    pool.dismiss();
    @Nullable Pending first = null;
    @Nullable Completed exhausted = null;
    for (Pending next : pending) {
      WatchdogFuture.End<Completed> last =
          next.future().await(settings.hangTimeout(), watcher::interrupts);
      if (exhausted == null
          && last instanceof WatchdogFuture.End.Done<Completed>(Completed completed)
          && OutOfMemoryReserve.isNeededAfter(completed.run().result())) {
        first = next;
        exhausted = completed;
      }
    }
    memoryReserve.release();
    if (first != null && exhausted != null) {
      count(first.seed(), exhausted.trial(), exhausted.run());
      end =
          new CampaignEnd.Broke(
              first.seed(), new OutOfMemoryError("the system under test exhausted the heap"));
    }
  }

  /**
   * Returns whether runs in progress are to be abandoned. At the time limit they still finish, but
   * no further seed starts.
   */
  private boolean isInterrupted() {
    boolean interrupted = watcher.interrupts();
    if (settings.isUp(began) || interrupted) {
      pool.dismiss();
    }
    return interrupted;
  }

  private void count(long seed, Trial trial, SeedRun run) {
    strategy.learn(trial, run);
    if (seed == settings.seeds().first() || strategy.isCheapToRepeat(seed)) {
      sample.offer(seed, new SampledRun(run.scenario(), run.result().fingerprint()));
    }
    coveredBlocks.addAll(run.census().code().blocks().keySet());
    tally.add(run);

    events += run.result().events();
    simulatedNanos += run.result().end();
    recoveryNanos += run.result().end() - run.result().measured();
    clientBusy += run.result().clientBusy();
    run.violation()
        .flatMap(
            violation -> groups.add(FailedSeeds.of(seed, run, violation, runner.protocols()), run))
        .ifPresent(this::reportFailure);
    watcher.counted(tally.counts(), groups.size(), simulatedNanos - recoveryNanos);
    boolean enough =
        isLast.test(run) || tally.counts().failed() >= settings.stopAfter().orElse(Long.MAX_VALUE);
    if (enough && end == null) {
      end = new CampaignEnd.EnoughFailures();
    }
  }

  private void reportFailure(FailureGroup group) {
    try {
      watcher.found(group);
    } catch (IOException e) {
      end = new CampaignEnd.CannotWrite(e);
    }
  }
}
