package dev.faultline.campaign.score;

import dev.faultline.campaign.Campaign;
import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignWatcher;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.search.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Runs single-threaded campaigns, as {@code fuzz} does. */
final class SingleThreadedCampaignRunner {
  private static final Duration HANG_TIMEOUT = Duration.ofSeconds(60);

  private final SeedRunner runner;
  private final CampaignWatcher watcher;

  /** Once {@code interruption} returns true, campaigns throw a {@link CancellationException}. */
  SingleThreadedCampaignRunner(SeedRunner runner, BooleanSupplier interruption) {
    this.runner = runner;
    this.watcher =
        new CampaignWatcher() {
          @Override
          public boolean interrupts() {
            return interruption.getAsBoolean();
          }
        };
  }

  /** Runs seeds until one fails, or until the given number have passed. */
  FlawSearchResult hunt(Strategy strategy, long first, int seeds) {
    CampaignResult result = run(strategy, new Seeds(first, seeds), OptionalLong.of(1));
    Optional<SeedRun> failed = result.groups().stream().findFirst().map(group -> group.smallest());
    return new FlawSearchResult(
        Math.toIntExact(result.counts().total()),
        failed.map(SingleThreadedCampaignRunner::caught),
        result.events(),
        result.wallNanos());
  }

  private static FlawSearchResult.Caught caught(SeedRun run) {
    return new FlawSearchResult.Caught(
        run.violation().orElseThrow().check(), run.scenario(), run.result().events());
  }

  /** Runs all the given seeds with the correct protocol. */
  ControlRunResult patrol(
      Search search, Optional<String> profile, Strategy strategy, long first, int seeds) {
    CampaignResult result = run(strategy, new Seeds(first, seeds), OptionalLong.empty());
    return new ControlRunResult(
        search, profile, result.counts(), result.groups(), result.events(), result.wallNanos());
  }

  /** Runs all the given seeds, and counts their outcomes. */
  SeedCounts counts(Strategy strategy, long first, int seeds) {
    return run(strategy, new Seeds(first, seeds), OptionalLong.empty()).counts();
  }

  private CampaignResult run(Strategy strategy, Seeds seeds, OptionalLong stopAfter) {
    CampaignResult result =
        Campaign.run(
            new CampaignSettings(seeds, Optional.empty(), 1, stopAfter, HANG_TIMEOUT),
            strategy,
            List.of(),
            runner,
            watcher);
    if (result.end() instanceof CampaignEnd.Interrupted) {
      throw new CancellationException();
    }
    if (!result.endedNormally()) {
      throw new IllegalStateException("a campaign ended early: " + result.end());
    }
    return result;
  }
}
