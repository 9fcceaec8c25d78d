package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.search.Search;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.swarm.CampaignPlanDescriber;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Share;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The input of a {@link FuzzCampaign}.
 *
 * @param scenario the base from which the scenario of each seed is drawn
 * @param settings the seeds, the number of threads and the limits
 * @param beyondBudget whether drawn faults may exceed what the protocol tolerates
 * @param maxUndecided the share of undecided seeds that a pass allows
 * @param corpus the regression corpus: scenario files of earlier failures, which run first
 * @param shrinking empty to keep failures as they were found
 * @param canary empty to skip the comparison with a second JVM
 */
public record FuzzPlan(
    Scenario scenario,
    Protocols protocols,
    CampaignSettings settings,
    Search strategy,
    boolean beyondBudget,
    Share maxUndecided,
    List<Path> corpus,
    Optional<Shrinking> shrinking,
    Optional<CampaignDeterminismChecker> canary) {
  /** The default of {@link #maxUndecided}. */
  public static final Share DEFAULT_MAX_UNDECIDED = Share.parse("1%");

  /**
   * The limits for shrinking the failures of a campaign.
   *
   * @param version the version of this program, which is written into minimal scenarios
   * @param effort the run limit and the CPU time limit for each failure
   * @param budget the CPU time for all failures, which several campaigns may share
   */
  public record Shrinking(String version, ShrinkLimits effort, ShrinkCpuBudget budget) {}

  public FuzzPlan {
    corpus = List.copyOf(corpus);
  }

  /**
   * Returns the seeds that must be rerun to reproduce the scenario of this seed. That is the seed
   * alone, or all seeds up to it if the search strategy learns from earlier runs.
   */
  public Seeds seedsLeadingTo(long seed) {
    long first = strategy.learns() ? settings.seeds().first() : seed;
    return new Seeds(first, seed - first + 1);
  }

  /**
   * Describes what the first seeds keep, draw at random and check, as sentences by label.
   *
   * @param hasGaps whether some of these seeds were not run
   */
  public SequencedMap<String, String> describe(long seeds, boolean hasGaps) {
    SequencedMap<String, String> text =
        CampaignPlanDescriber.of(scenario, protocols, settings.seeds().first(), seeds);
    if (hasGaps) {
      CampaignPlanDescriber.omitCounts(text, scenario);
    }
    if (strategy != Search.RANDOM) {
      text.put("strategy", strategy + " " + effectOfStrategy());
    }
    return text;
  }

  private String effectOfStrategy() {
    boolean seesCode =
        ScenarioGeneratorPlugin.of(scenario, protocols)
            .filter(ScenarioGeneratorPlugin::learns)
            .isPresent();
    if (!scenario.system().hasExternalProcesses() || (strategy.learns() && !seesCode)) {
      return "may change the scenario of any drawn seed";
    }
    return strategy.learns()
        ? "guides each seed by the code that the whole campaign has reached so far"
        : "varies the speeds of links and disks, and has no effect on the order of threads";
  }
}
