package dev.faultline.campaign;

import dev.faultline.campaign.SeedRangeResult.Abort;
import dev.faultline.campaign.SeedRangeResult.End;
import dev.faultline.campaign.SeedRangeResult.HangSite;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.scenario.Protocols;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a range of a campaign's seeds, and reduces the runs to a {@link SeedRangeResult}. */
public final class SeedRangeRunner {
  /**
   * Bounds the size of a result. A campaign has far fewer groups, so later signatures are not told
   * apart.
   */
  private static final int MAX_SIGNATURES = 10_000;

  private final Seeds seeds;
  private final Protocols protocols;
  private final Campaign campaign;
  private final Consumer<SeedRangeResult> checkpoints;

  /** Similar signatures are not grouped here, because their groups depend on earlier ranges. */
  private final Map<FailureSignature, FailedSeeds> failures = new LinkedHashMap<>();

  private long counted;

  /**
   * @param strategy must not learn from runs
   * @param checkpoints receives the result so far at intervals and at its first signatures, so that
   *     it can outlive the process
   */
  public SeedRangeRunner(
      CampaignSettings settings,
      Strategy strategy,
      Collection<String> facts,
      SeedRunner runner,
      CampaignWatcher watcher,
      Consumer<SeedRangeResult> checkpoints) {
    this.seeds = settings.seeds();
    this.protocols = runner.protocols();
    this.checkpoints = checkpoints;
    this.campaign =
        new Campaign(settings, strategy, facts, runner, watcher, Campaign.GENERATION, this::count);
  }

  public SeedRangeResult run() {
    CampaignResult result = campaign.runToEnd();
    return switch (result.end()) {
      case CampaignEnd.AllSeeds all -> range(result, End.COMPLETE, Optional.empty());
      case CampaignEnd.TimeUp up -> range(result, End.TIME_UP, Optional.empty());
      case CampaignEnd.Stuck(Hang hang) ->
          range(result, End.HUNG, Optional.of(abort(hang, result)));
      case CampaignEnd.Broke(long seed, OutOfMemoryError full) ->
          range(result, End.OUT_OF_MEMORY, abort(seed, "ran out of memory"));
      case CampaignEnd.Broke(long seed, Throwable thrown) ->
          range(result, End.ERROR, abort(seed, "could not be run: " + thrown));
      case CampaignEnd.Interrupted interrupted -> unfinished(result);
      case CampaignEnd.EnoughFailures enough -> unfinished(result);
      case CampaignEnd.CannotWrite failure -> unfinished(result);
    };
  }

  /** Records a run, and returns false because no run ends the range. */
  private boolean count(SeedRun run) {
    int known = failures.size();
    run.violation()
        .ifPresent(violation -> add(FailedSeeds.of(run.seed(), run, violation, protocols)));
    boolean mayBeNewGroup = failures.size() > known && known < FailureGrouper.MAX_GROUPS;
    if (++counted % Campaign.GENERATION == 0 || mayBeNewGroup) {
      checkpoints.accept(unfinished(campaign.result()));
    }
    return false;
  }

  private void add(FailedSeeds failed) {
    boolean fits = failures.size() < MAX_SIGNATURES || failures.containsKey(failed.signature());
    FailedSeeds kept = fits ? failed : failed.under(FailureGrouper.others(failed.signature()));
    failures.merge(kept.signature(), kept, FailedSeeds::plus);
  }

  private static Optional<Abort> abort(long seed, String what) {
    return Optional.of(Abort.of(seed, what));
  }

  /** The seed is the first uncounted one; a profiling run that hangs has another. */
  private Abort abort(Hang hang, CampaignResult result) {
    return Abort.ofHang(
        seeds.first() + result.counts().total(), hang.describe(), HangSite.of(hang));
  }

  private SeedRangeResult unfinished(CampaignResult result) {
    return range(result, End.UNFINISHED, Optional.empty());
  }

  private SeedRangeResult range(CampaignResult result, End end, Optional<Abort> abort) {
    List<SeedFingerprint> sample =
        result.sample().stream()
            .map(run -> new SeedFingerprint(run.scenario().seed(), run.fingerprint()))
            .toList();
    return new SeedRangeResult(
        seeds,
        end,
        abort,
        result.counts(),
        result.coverage(),
        List.copyOf(failures.values()),
        sample,
        result.events(),
        result.simulatedNanos(),
        result.clientBusy(),
        result.wallNanos(),
        result.recoveryNanos(),
        result.coveredBlocks(),
        result.undecided(),
        result.faults());
  }
}
