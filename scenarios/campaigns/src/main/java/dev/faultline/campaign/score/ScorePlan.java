package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.List;

/**
 * The parameters for measuring how quickly each search strategy finds the flaws of a protocol.
 *
 * @param protocol the name of the protocol
 * @param flaws the flaws to find
 * @param bases the base scenarios from which campaigns generate their runs
 * @param searches the strategies; the first decides the verdict, and its failures are shrunk
 * @param campaigns the number of campaigns per strategy and flaw
 * @param seeds the seed limit of a campaign, which ends at its first failure
 * @param cleanSeeds the number of seeds per strategy that the correct protocol must pass; 0 for
 *     none. Half of them use the flaw-specific base scenarios that it tolerates, if there are any
 * @param baseSeed the first seed of the first campaign; all strategies and flaws use the same seeds
 * @param jobs how many campaigns run at once
 */
public record ScorePlan(
    String protocol,
    List<Flaw> flaws,
    BaseScenarios bases,
    List<Search> searches,
    int campaigns,
    int seeds,
    int cleanSeeds,
    long baseSeed,
    int jobs) {
  /** The lowest seed for published scores. Lower seeds were used to tune the fuzzer. */
  public static final long FIRST_REPORTED_SEED = 1_000_000;

  public ScorePlan {
    flaws = List.copyOf(flaws);
    searches = List.copyOf(searches);
  }

  /** Returns whether the plan includes seeds that were used to tune the fuzzer. */
  public boolean usesTuningSeeds() {
    return baseSeed < FIRST_REPORTED_SEED;
  }

  /** Returns the flaws' profiles that are within the fault budget, with the flaws disabled. */
  List<Scenario> profiles() {
    return flaws.stream().flatMap(flaw -> bases.correct(flaw).stream()).toList();
  }

  /** Returns how many of the {@link #cleanSeeds} use the base scenario with all defaults. */
  int plainSeeds() {
    return cleanSeeds - seedsOfProfile() * profiles().size();
  }

  /** Returns how many of the {@link #cleanSeeds} use each of the {@link #profiles}. */
  int seedsOfProfile() {
    return cleanSeeds / 2 / Math.max(1, profiles().size());
  }

  /**
   * Returns the first seed for testing the correct protocol on the base scenario with all defaults.
   * It is far from the seeds of the default campaign, which would generate the same scenarios
   * again.
   */
  long firstPlainSeed() {
    return baseSeed + FIRST_REPORTED_SEED / 2;
  }

  long firstSeed(int campaign) {
    return baseSeed + (long) campaign * seeds;
  }
}
