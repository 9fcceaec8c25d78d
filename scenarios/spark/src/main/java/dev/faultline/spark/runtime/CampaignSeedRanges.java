package dev.faultline.spark.runtime;

import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.FailedSeeds;
import dev.faultline.campaign.FailureSignature;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.FuzzCampaign;
import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.fuzz.FuzzResult;
import dev.faultline.cli.shard.FatalSeed;
import dev.faultline.cli.shard.RemoteExecutionCluster;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The ranges of a campaign in seed order, which run on the cluster while the merge consumes them.
 * It shows the progress and the failures, and ends the campaign at its limits.
 */
final class CampaignSeedRanges
    implements Iterator<SeedRangeResult>, SeedRangeScheduler.Job, AutoCloseable {
  /** A system property that lowers the size of ranges, to measure what each one costs. */
  private static final String MAX_SIZE_PROPERTY = "faultline.spark.maxRangeSize";

  private static final long MAX_SIZE = 50_000;
  private static final int MAX_SHOWN_SIGNATURES = 100;
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final FuzzPlan plan;
  private final Seeds seeds;
  private final FuzzListener listener;
  private final CliEnvironment environment;
  private final Function<Seeds, WorkerRequest> work;
  private final SeedRangeScheduler scheduler;
  private final long began = System.nanoTime();

  private final List<FatalSeed> fatal = new ArrayList<>();
  private final List<FailureSignature> shown = new ArrayList<>();
  private Optional<IOException> failure = Optional.empty();
  private long position;
  private long failed;
  private long nextProgress = began;

  CampaignSeedRanges(
      RemoteTaskRunner tasks,
      FuzzPlan plan,
      FuzzListener listener,
      CliEnvironment environment,
      Function<Seeds, WorkerRequest> work) {
    this.plan = plan;
    this.seeds = plan.settings().seeds();
    this.listener = listener;
    this.environment = environment;
    this.work = work;
    SeedRangeSizer sizer = new SeedRangeSizer(Long.getLong(MAX_SIZE_PROPERTY, MAX_SIZE));
    this.scheduler =
        new SeedRangeScheduler(tasks, this, seeds.count(), sizer, plan.settings().time());
  }

  /** Runs the campaign. */
  RemoteExecutionCluster.Campaign merge() {
    FuzzResult result = FuzzCampaign.merge(withoutLimits(seeds, true), () -> this, listener);
    // After the last failure that counts, the cause may be among the seeds that were cancelled.
    if (failuresLeft() > 0) {
      scheduler
          .unexplained()
          .map(
              first -> first.trouble().describe(seeds.first() + first.position(), Optional.empty()))
          .ifPresent(fatal::add);
    }
    return new RemoteExecutionCluster.Campaign(result, List.copyOf(fatal));
  }

  /** Returns why the campaign ended early, if the cluster failed. */
  Optional<IOException> failure() {
    return failure;
  }

  /** Returns the plan for a merge of these seeds, with or without the phases around the search. */
  private FuzzPlan withoutLimits(Seeds range, boolean allPhases) {
    CampaignSettings all = plan.settings();
    return new FuzzPlan(
        plan.scenario(),
        plan.protocols(),
        new CampaignSettings(
            range, all.time(), all.jobs(), OptionalLong.empty(), all.hangTimeout()),
        plan.strategy(),
        plan.beyondBudget(),
        plan.maxUndecided(),
        allPhases ? plan.corpus() : List.of(),
        plan.shrinking().filter(any -> allPhases),
        plan.canary().filter(any -> allPhases));
  }

  @Override
  public boolean hasNext() {
    return position < seeds.count();
  }

  @Override
  public SeedRangeResult next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    SeedRangeResult range;
    try {
      range = awaitNext();
    } catch (IOException e) {
      failure = Optional.of(e);
      range = rest(SeedRangeResult.End.UNFINISHED);
    }
    position += range.seeds().count();
    if (!hasNext()) {
      close();
    }
    return range;
  }

  private SeedRangeResult awaitNext() throws IOException {
    if (failuresLeft() <= 0) {
      return rest(SeedRangeResult.End.ENOUGH_FAILURES);
    }
    if (fatal.size() >= SeedRangeScheduler.MAX_FATAL) {
      listener.note(
          "giving up on the campaign after "
              + fatal.size()
              + " seeds that cannot be run to their end");
      return rest(SeedRangeResult.End.ENOUGH_FAILURES);
    }
    while (true) {
      Optional<SeedRangeScheduler.Outcome> outcome = scheduler.next();
      if (outcome.isEmpty()) {
        return rest(isCancelled() ? SeedRangeResult.End.UNFINISHED : SeedRangeResult.End.TIME_UP);
      }
      if (outcome.get() instanceof SeedRangeScheduler.Fatal seed) {
        return leaveOut(seeds.first() + seed.position(), seed.trouble());
      }
      SeedRangeScheduler.Done done = (SeedRangeScheduler.Done) outcome.get();
      long needed = seedsNeeded(done);
      if (needed == done.range().size()) {
        return count(done.answer().range().orElseThrow());
      }
      // Totals cannot be split, so the seeds up to the last failure that counts run again.
      scheduler.repeat(new SeedRangeScheduler.Range(done.range().from(), needed));
    }
  }

  private long failuresLeft() {
    return plan.settings().stopAfter().orElse(Long.MAX_VALUE) - failed - fatal.size();
  }

  private long seedsNeeded(SeedRangeScheduler.Done done) {
    List<Long> failures = done.answer().failures();
    return failures.size() < failuresLeft()
        ? done.range().size()
        : failures.get((int) failuresLeft() - 1) + 1;
  }

  private SeedRangeResult rest(SeedRangeResult.End end) {
    Seeds rest = new Seeds(seeds.first() + position, seeds.count() - position);
    return SeedRangeResult.empty(rest, end, Optional.empty());
  }

  private SeedRangeResult count(SeedRangeResult range) {
    failed += range.counts().failed();
    range.failures().forEach(this::show);
    showProgress(position + range.seeds().count());
    // The merge measures the time itself, because it waits for the ranges.
    return range.endedAs(
        failuresLeft() <= 0 ? SeedRangeResult.End.ENOUGH_FAILURES : range.end(), 0);
  }

  private SeedRangeResult leaveOut(long seed, WorkerResponse.Trouble trouble) {
    FatalSeed found = trouble.describe(seed, trouble.hang().map(site -> hang(seed, site)));
    fatal.add(found);
    say(found.message());
    return SeedRangeResult.empty(
        new Seeds(seed, 1), SeedRangeResult.End.LEFT_OUT, Optional.empty());
  }

  /** Merges the hung seed alone, which derives its scenario without running it. */
  private Hang hang(long seed, SeedRangeResult.HangSite site) {
    Seeds one = new Seeds(seed, 1);
    SeedRangeResult.Abort abort = SeedRangeResult.Abort.ofHang(seed, "", site);
    SeedRangeResult hung = SeedRangeResult.empty(one, SeedRangeResult.End.HUNG, Optional.of(abort));
    FuzzResult alone =
        FuzzCampaign.merge(withoutLimits(one, false), List.of(hung), new FuzzListener() {});
    return ((CampaignEnd.Stuck) alone.search().end()).hang();
  }

  private void show(FailedSeeds failure) {
    FailureSignature signature = failure.signature();
    if (shown.size() < MAX_SHOWN_SIGNATURES && shown.stream().noneMatch(signature::isLike)) {
      shown.add(signature);
      say("seed " + failure.seeds().get(0) + " failed: " + signature.check());
    }
  }

  private void showProgress(long done) {
    long now = System.nanoTime();
    if (now - nextProgress >= 0) {
      nextProgress = now + PROGRESS_NANOS;
      String goal =
          seeds.count() == Long.MAX_VALUE ? "" : " of " + NumberFormats.count(seeds.count());
      environment.complain(
          "faultline: progress: "
              + plan.scenario().name()
              + ": "
              + NumberFormats.count(done)
              + goal
              + " seeds in "
              + NumberFormats.span(now - began)
              + ", "
              + NumberFormats.count(failed)
              + " failed");
    }
  }

  private void say(String message) {
    environment.complain("faultline: " + plan.scenario().name() + ": " + message);
  }

  @Override
  public WorkerRequest work(SeedRangeScheduler.Range range) {
    return work.apply(seeds(range));
  }

  @Override
  public void lost(SeedRangeScheduler.Range range, String reason) {
    Seeds lost = seeds(range);
    say("repeating the range " + lost.first() + ".." + lost.last() + ": " + reason);
  }

  private Seeds seeds(SeedRangeScheduler.Range range) {
    return new Seeds(seeds.first() + range.from(), range.size());
  }

  @Override
  public boolean isCancelled() {
    return listener.isCancelled();
  }

  @Override
  public void close() {
    scheduler.close();
  }
}
