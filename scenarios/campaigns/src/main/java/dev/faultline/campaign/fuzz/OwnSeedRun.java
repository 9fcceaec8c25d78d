package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.Campaign;
import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.OlderFailures;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.StoredScenarios;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.Search;
import dev.faultline.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * The run that a stored scenario describes. It precedes the seeds of a campaign, whichever they are
 * and however little time is left, because they may never reach its bug.
 *
 * @param result the run as a campaign of one seed
 * @param doubts why it is no pass, although it violates no check
 */
public record OwnSeedRun(CampaignResult result, List<String> doubts) {
  /** Runs the plan's scenario unchanged, if it {@linkplain StoredScenarios describes one run}. */
  public static Optional<OwnSeedRun> of(FuzzPlan plan, BooleanSupplier isCancelled) {
    if (!StoredScenarios.describesOneRun(plan.scenario())) {
      return Optional.empty();
    }
    Scenario scenario =
        OlderFailures.includes(plan.scenario())
            ? OlderFailures.withFailingSeed(
                plan.scenario(), plan.protocols(), plan.settings().hangTimeout(), isCancelled)
            : plan.scenario();
    CampaignSettings settings =
        new CampaignSettings(
            new Seeds(scenario.seed(), 1),
            Optional.empty(),
            1,
            OptionalLong.empty(),
            plan.settings().hangTimeout());
    List<SeedRun> runs = new ArrayList<>();
    CampaignResult result =
        Campaign.runUntil(
            settings,
            Search.RANDOM.over(seed -> scenario),
            new SeedRunner(plan.protocols()),
            runs::add);
    return Optional.of(
        new OwnSeedRun(
            result,
            runs.stream()
                .filter(run -> !run.failed())
                .flatMap(run -> StoredScenarios.doubts(run).stream())
                .map(doubt -> name(scenario) + " is undecided: " + doubt)
                .toList()));
  }

  /** Returns the subject of a sentence about the run. */
  public static String name(Scenario scenario) {
    return "the file's own seed " + scenario.seed();
  }

  /** Returns whether it settles the campaign, so that no other seed needs to run. */
  public boolean endsCampaign() {
    return !result.groups().isEmpty() || !result.endedNormally();
  }
}
