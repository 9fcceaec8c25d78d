package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import java.util.List;
import java.util.Optional;

/**
 * How thoroughly the default campaign is scored.
 *
 * @param flaws of the protocol, to be found
 * @param ordinary what campaigns start from
 * @param campaigns with different seeds
 * @param seeds of a campaign
 * @param baseSeed the first seed of the first campaign
 * @param jobs how many runs at once
 */
public record DefaultPlan(
    Protocol<?> protocol,
    List<Flaw> flaws,
    Ordinary ordinary,
    int campaigns,
    int seeds,
    long baseSeed,
    int jobs) {
  public DefaultPlan {
    flaws = List.copyOf(flaws);
  }

  /** The scenario as a user starts it to see whether a flaw is found. */
  Scenario with(Flaw flaw) {
    return ordinary
        .scenario()
        .edited(draft -> draft.system = draft.system.withFlaw(Optional.of(flaw.id())));
  }

  long firstSeed(int campaign) {
    return baseSeed + (long) campaign * seeds;
  }
}
