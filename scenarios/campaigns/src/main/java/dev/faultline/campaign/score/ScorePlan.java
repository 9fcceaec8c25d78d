package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.List;

/**
 * The parameters of a score.
 *
 * @param protocol its name
 * @param flaws the flaws to find
 * @param bases what campaigns draw from
 * @param searches the strategies; the first decides the verdict, and its failures are shrunk
 * @param campaigns the number of campaigns per strategy and flaw
 * @param seeds the seed limit of a campaign, which ends at its first failure
 * @param cleanSeeds the number of seeds per strategy that the correct protocol must pass; 0 for
 *     none. Half are drawn from the flaw profiles that it tolerates, if there are any
 * @param baseSeed the first seed of the first campaign; all strategies and flaws use the same ones
 * @param jobs how many campaigns run at once
 */
public record ScorePlan(
    String protocol,
    List<Flaw> flaws,
    Bases bases,
    List<Search> searches,
    int campaigns,
    int seeds,
    int cleanSeeds,
    long baseSeed,
    int jobs) {
  /** Lower seeds were used to tune the swarm and the strategies, so reported scores avoid them. */
  public static final long FIRST_REPORTED_SEED = 1_000_000;

  public ScorePlan {
    flaws = List.copyOf(flaws);
    searches = List.copyOf(searches);
  }

  /** Returns whether the plan includes seeds that were used for tuning. */
  public boolean usesTuningSeeds() {
    return baseSeed < FIRST_REPORTED_SEED;
  }

  /** Returns the flaw profiles that the correct protocol tolerates, with the flaw disabled. */
  List<Scenario> profiles() {
    return flaws.stream().flatMap(flaw -> bases.correct(flaw).stream()).toList();
  }

  /** Of the clean seeds, how many are drawn from the plain base. */
  int plainSeeds() {
    return cleanSeeds - seedsOfProfile() * profiles().size();
  }

  /** Of the clean seeds, how many are drawn from each profile. */
  int seedsOfProfile() {
    return cleanSeeds / 2 / Math.max(1, profiles().size());
  }

  /** Avoids the seeds of the default campaign, which would draw the same scenarios again. */
  long firstPlainSeed() {
    return baseSeed + FIRST_REPORTED_SEED / 2;
  }

  long firstSeed(int campaign) {
    return baseSeed + (long) campaign * seeds;
  }
}
