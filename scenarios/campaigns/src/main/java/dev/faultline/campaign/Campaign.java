package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.campaign.search.Strategy.Trial;
import dev.faultline.execution.Reserve;
import dev.faultline.execution.Vigil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario under many seeds, many at once.
 *
 * <p>Work goes in generations of fixed size. The scenarios of a generation are made in the order of
 * seeds, run by whichever thread is free, and counted again in the order of seeds, so nothing
 * depends on the number of threads. Where the campaign ends, seeds that had run further on do not
 * count.
 */
public final class Campaign {
  /** Large, so that threads seldom wait for the last run; small, so that strategies learn soon. */
  private static final int GENERATION = 128;

  private final CampaignSettings settings;
  private final Strategy strategy;
  private final SeedRunner runner;
  private final CampaignWatcher watcher;
  private final Crew crew;
  private final Reserve reserve = new Reserve();
  private final long began = System.nanoTime();

  private final Groups groups = new Groups();
  private final Sample sample = new Sample();
  private final SeedTally tally;
  private long clientBusy;
  private long events;
  private long simulatedNanos;
  private boolean isExhausted;
  private @Nullable CampaignEnd end;

  /** A seed that was handed in. */
  private record Pending(long seed, Trial trial, Shift<SeedRun> shift) {}

  private Campaign(
      CampaignSettings settings,
      Strategy strategy,
      Collection<String> facts,
      SeedRunner runner,
      CampaignWatcher watcher,
      Crew crew) {
    this.settings = settings;
    this.strategy = strategy;
    this.runner = runner;
    this.watcher = watcher;
    this.crew = crew;
    this.tally = new SeedTally(facts);
  }

  /**
   * Runs a campaign.
   *
   * @param strategy decides what is run; a fresh one
   * @param facts the kinds of facts that the system can report, as far as they are known
   */
  public static CampaignResult run(
      CampaignSettings settings,
      Strategy strategy,
      Collection<String> facts,
      SeedRunner runner,
      CampaignWatcher watcher) {
    try (Crew crew = new Crew(settings.jobs())) {
      return new Campaign(settings, strategy, facts, runner, watcher, crew).toEnd();
    }
  }

  private CampaignResult toEnd() {
    for (long from = 0; end == null && from < settings.seeds().count(); from += GENERATION) {
      try {
        generation(settings.seeds().slice(from, GENERATION).toArray());
      } catch (OutOfMemoryError full) {
        end = new CampaignEnd.Broke(settings.seeds().first() + tally.counts().total(), full);
      }
    }
    return new CampaignResult(
        end == null ? new CampaignEnd.AllSeeds() : end,
        tally.counts(),
        groups.all(),
        tally.coverage(),
        sample.runs(),
        events,
        simulatedNanos,
        System.nanoTime() - began,
        clientBusy);
  }

  private void generation(long[] seeds) {
    Deque<Pending> pending = new ArrayDeque<>();
    for (long seed : seeds) {
      Trial trial = strategy.next(seed);
      pending.add(new Pending(seed, trial, crew.submit(vigil -> run(vigil, trial))));
    }
    while (end == null && !pending.isEmpty()) {
      Pending next = pending.remove();
      settle(next.seed(), next.trial(), next.shift());
      if (isExhausted) {
        pending.addFirst(next);
        breakOff(pending);
      }
    }
  }

  private SeedRun run(Vigil vigil, Trial trial) {
    SeedRun run = runner.watchedBy(vigil).run(trial.scenario(), trial.observer());
    if (Reserve.isNeededAfter(run.result())) {
      crew.dismiss();
    }
    return run;
  }

  private void settle(long seed, Trial trial, Shift<SeedRun> shift) {
    switch (shift.await(settings.patience(), this::isInterrupted)) {
      case Shift.End.Done<SeedRun>(SeedRun run) -> {
        isExhausted = Reserve.isNeededAfter(run.result());
        if (!isExhausted) {
          count(seed, trial, run);
        }
      }
      case Shift.End.Skipped<SeedRun> skipped -> {
        end = watcher.interrupts() ? new CampaignEnd.Interrupted() : new CampaignEnd.TimeUp();
        // A later seed may have used the memory up before this one began.
        isExhausted = !watcher.interrupts() && !settings.isUp(began);
      }
      case Shift.End.Stuck<SeedRun>(Hang hang) -> end = new CampaignEnd.Stuck(hang);
      case Shift.End.Threw<SeedRun>(Throwable thrown) -> {
        isExhausted = thrown instanceof OutOfMemoryError;
        end = new CampaignEnd.Broke(seed, thrown);
      }
    }
  }

  /**
   * There is no memory left. Runs that go on come to their end, so that none takes the reserve too;
   * the first in which the system was out of memory, and not the simulation, tally.counts().
   */
  private void breakOff(Collection<Pending> pending) {
    crew.dismiss();
    @Nullable Pending first = null;
    @Nullable SeedRun exhausted = null;
    for (Pending next : pending) {
      Shift.End<SeedRun> last = next.shift().await(settings.patience(), watcher::interrupts);
      if (exhausted == null
          && last instanceof Shift.End.Done<SeedRun>(SeedRun run)
          && Reserve.isNeededAfter(run.result())) {
        first = next;
        exhausted = run;
      }
    }
    reserve.release();
    if (first != null && exhausted != null) {
      count(first.seed(), first.trial(), exhausted);
      end = new CampaignEnd.Broke(first.seed(), new OutOfMemoryError("used up by the system"));
    }
  }

  /** Runs that have begun still count when the time is up, but nobody waits after Ctrl-C. */
  private boolean isInterrupted() {
    boolean interrupted = watcher.interrupts();
    if (settings.isUp(began) || interrupted) {
      crew.dismiss();
    }
    return interrupted;
  }

  private void count(long seed, Trial trial, SeedRun run) {
    strategy.learn(trial, run);
    sample.offer(seed, run);
    tally.add(run);
    events += run.result().events();
    simulatedNanos += run.result().end();
    clientBusy += run.result().clientBusy();
    Optional<Groups.Added> added =
        run.violation().map(violation -> groups.add(seed, run, violation));
    if (added.isPresent() && added.get().smallest()) {
      keep(added.get().group());
    }
    watcher.counted(tally.counts(), groups.size(), simulatedNanos);
    if (end == null
        && settings.stopAfter().isPresent()
        && tally.counts().failed() >= settings.stopAfter().getAsLong()) {
      end = new CampaignEnd.EnoughFailures();
    }
  }

  private void keep(FailureGroup group) {
    try {
      watcher.found(group);
    } catch (IOException e) {
      end = new CampaignEnd.CannotWrite(e);
    }
  }
}
