package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings.Bounds;
import java.util.List;
import java.util.Optional;

/**
 * The parameters for measuring how quickly {@code fuzz} with default settings finds each flaw.
 *
 * @param flaws the flaws to find
 * @param ordinary the base scenario of the campaigns
 * @param campaigns the number of campaigns, each with different seeds
 * @param seeds the number of seeds per campaign
 * @param baseSeed the first seed of the first campaign
 * @param jobs how many runs execute in parallel
 * @param historySeeds how many of each campaign's first seeds are also judged without the
 *     protocol's invariants
 */
public record DefaultPlan(
    Protocol<?> protocol,
    List<Flaw> flaws,
    DefaultCampaignBase ordinary,
    int campaigns,
    int seeds,
    long baseSeed,
    int jobs,
    int historySeeds) {
  /**
   * Hundreds of times a generated run. A flaw can multiply messages without a violation, and such a
   * seed would take a quarter of an hour to end undecided.
   */
  private static final long MAX_EVENTS = 10_000_000;

  public DefaultPlan {
    flaws = List.copyOf(flaws);
  }

  Scenario with(Flaw flaw) {
    return ordinary
        .scenario()
        .edited(draft -> {
          draft.system = draft.system.withFlaw(Optional.of(flaw.id()));
          if (draft.fuzz.isEmpty() && draft.bounds.equals(Bounds.DEFAULT)) {
            draft.bounds = new Bounds(MAX_EVENTS, draft.bounds.eventsPerInstant());
          }
        });
  }

  long firstSeed(int campaign) {
    return baseSeed + (long) campaign * seeds;
  }
}
