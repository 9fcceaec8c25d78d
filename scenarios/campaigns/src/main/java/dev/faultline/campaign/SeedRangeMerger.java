package dev.faultline.campaign;

import dev.faultline.campaign.SeedRangeResult.Abort;
import dev.faultline.campaign.SeedRangeResult.End;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.scenario.Scenario;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Combines the ranges of a campaign into the result that one machine would have had. Like one
 * machine, it counts nothing after the first seed that hung or could not be run.
 */
public final class SeedRangeMerger {
  private final CampaignSettings settings;
  private final Strategy strategy;
  private final LongFunction<Scenario> unsimulated;
  private final SeedRunner runner;
  private final CoverageAccumulator coverage;
  private final FailureGrouper groups = new FailureGrouper();
  private final RunSampler<SeedFingerprint> sample = new RunSampler<>();
  private final Set<End> ends = EnumSet.noneOf(End.class);
  private final List<Scenario> unreproduced = new ArrayList<>();
  private final SortedSet<Integer> coveredBlocks = new TreeSet<>();
  private final List<UndecidedSeed> undecided = new ArrayList<>();
  private SeedCounts counts = SeedCounts.NONE;
  private long added;
  private long span;
  private long ignoredFailures;
  private long events;
  private long simulatedNanos;
  private long recoveryNanos;
  private final SortedMap<String, Long> faults = new TreeMap<>();
  private long clientBusy;
  private long wallNanos;
  private @Nullable Abort abort;

  /**
   * The outcome of a merge.
   *
   * @param result its wall-clock time is that of the slowest range
   * @param span the number of seeds from the first of the campaign to the last that was counted or
   *     left out
   * @param unreproduced the scenarios that failed in a range, and ran differently here
   * @param ignoredFailures the number of failed seeds after one that hung or could not be run
   */
  public record Merged(
      CampaignResult result, long span, List<Scenario> unreproduced, long ignoredFailures) {}

  /**
   * Takes the settings of the whole campaign, and a strategy that does not learn from runs.
   *
   * @param unsimulated gives the scenario of a seed that exits the JVM, without starting it here
   */
  public SeedRangeMerger(
      CampaignSettings settings,
      Strategy strategy,
      LongFunction<Scenario> unsimulated,
      Collection<String> facts,
      SeedRunner runner) {
    this.unsimulated = unsimulated;
    this.settings = settings;
    this.strategy = strategy;
    this.runner = runner;
    this.coverage = new CoverageAccumulator(facts);
  }

  /** Adds a range, which must begin where the previous one ends. */
  public void add(SeedRangeResult range) {
    if (range.seeds().first() != settings.seeds().first() + added) {
      throw new IllegalArgumentException(
          "cannot merge the results: a range of seeds is missing before seed "
              + range.seeds().first());
    }
    if (abort == null) {
      count(range);
    } else {
      ignoredFailures += range.counts().failed();
    }
    added += range.seeds().count();
  }

  private void count(SeedRangeResult range) {
    counts = counts.plus(range.counts());
    long reached = range.end() == End.LEFT_OUT ? range.seeds().count() : range.counts().total();
    span = reached == 0 ? span : added + reached;
    coverage.add(range.coverage());
    range.failures().forEach(groups::add);
    range.undecided().forEach(seed -> seed.addTo(undecided));
    coveredBlocks.addAll(range.coveredBlocks());
    range.sample().stream()
        .filter(
            run -> run.seed() == settings.seeds().first() || strategy.isCheapToRepeat(run.seed()))
        .forEach(run -> sample.offer(run.seed(), run));
    events += range.events();
    simulatedNanos += range.simulatedNanos();
    recoveryNanos += range.recoveryNanos();
    clientBusy += range.clientBusy();
    range.faults().forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    wallNanos = Math.max(wallNanos, range.wallNanos());
    ends.add(range.end());
    abort = range.abort().orElse(null);
  }

  /** Repeats the shortest run of each failure group, and reports the groups to the watcher. */
  public Merged finish(CampaignWatcher watcher) {
    if (added != settings.seeds().count()) {
      throw new IllegalStateException(
          "cannot merge the results: the ranges do not cover the seeds of the campaign");
    }
    groups.attachRuns(this::rerun);
    List<SampledRun> sampled =
        sample.runs().stream()
            .map(run -> new SampledRun(scenario(run.seed()), run.fingerprint()))
            .toList();
    CampaignResult result =
        new CampaignResult(
            report(watcher).orElseGet(this::end),
            counts,
            groups.all(),
            coverage.coverage(),
            sampled,
            events,
            simulatedNanos,
            wallNanos,
            clientBusy,
            recoveryNanos,
            List.copyOf(coveredBlocks),
            List.copyOf(undecided),
            new TreeMap<>(faults));
    return new Merged(result, span, List.copyOf(unreproduced), ignoredFailures);
  }

  private Optional<CampaignEnd> report(CampaignWatcher watcher) {
    try {
      for (FailureGroup group : groups.all()) {
        watcher.found(group);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(new CampaignEnd.CannotWrite(e));
    }
  }

  /** Returns the run of a failed seed, or empty if it does not fail here. */
  private Optional<SeedRun> rerun(SeedFingerprint failed) {
    CampaignSettings one = settings.over(new Seeds(failed.seed(), 1)).withoutTimeLimit();
    Optional<SeedRun> run =
        Campaign.runUntil(one, strategy, runner, any -> true).groups().stream()
            .findFirst()
            .map(FailureGroup::smallest);
    // Where a run exhausts the heap depends on the machine, so its fingerprint may differ.
    boolean exhaustedHeap = abort != null && abort.seed() == failed.seed();
    if (!exhaustedHeap
        && run.filter(again -> again.result().fingerprint() == failed.fingerprint()).isEmpty()) {
      unreproduced.add(scenario(failed.seed()));
    }
    return run;
  }

  private CampaignEnd end() {
    if (abort == null) {
      if (ends.contains(End.UNFINISHED)) {
        return new CampaignEnd.Interrupted();
      }
      if (ends.contains(End.ENOUGH_FAILURES)) {
        return new CampaignEnd.EnoughFailures();
      }
      return ends.contains(End.TIME_UP) ? new CampaignEnd.TimeUp() : new CampaignEnd.AllSeeds();
    }
    if (abort.hang().isPresent()) {
      SeedRangeResult.HangSite site = abort.hang().get();
      long seed = abort.seed();
      try {
        return new CampaignEnd.Stuck(
            site.in(site.cause() == Hang.Cause.EXITS ? unsimulated.apply(seed) : scenario(seed)));
      } catch (HangException generating) {
        return new CampaignEnd.Stuck(generating.hang());
      }
    }
    return new CampaignEnd.Broke(
        abort.seed(),
        ends.contains(End.OUT_OF_MEMORY)
            ? new OutOfMemoryError(abort.message())
            : new IllegalStateException(abort.message()));
  }

  private Scenario scenario(long seed) {
    return strategy.next(seed).scenario();
  }
}
