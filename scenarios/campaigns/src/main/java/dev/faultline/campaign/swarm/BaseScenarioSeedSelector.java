package dev.faultline.campaign.swarm;

import dev.faultline.campaign.StoredScenarios;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Scenario;

/**
 * Selects the seeds of a campaign that run the user's scenario as written instead of a random one.
 * The scenario is run unchanged because its faults depend on its own servers, settings, load and
 * times. The selection depends only on the seed's value, so one seed can be rerun without the
 * others.
 */
public final class BaseScenarioSeedSelector {
  /**
   * One seed in this many runs the scenario as written. The share is small because a hand-written
   * scenario often has thirty times as many events as a generated one.
   */
  static final int ONE_IN = 50;

  private BaseScenarioSeedSelector() {}

  /** Returns the first selected seed at or after this one. It wraps around on overflow. */
  public static long next(long seed) {
    return seed + Math.floorMod(1 - Math.floorMod(seed, ONE_IN), ONE_IN);
  }

  /** Returns whether the scenario has faults or a workload that drawn scenarios would replace. */
  public static boolean applies(Scenario base) {
    if (StoredScenarios.hasPrefixToContinue(base)) {
      return false;
    }
    PinnedScenarioSections pinned = PinnedScenarioSections.of(base);
    return (!base.faults().isEmpty() && !pinned.includes(Kept.FAULTS))
        || (base.workload().isPresent() && !pinned.includes(Kept.WORKLOAD));
  }

  /** Returns whether this seed runs the scenario unchanged. */
  public static boolean includes(Scenario base, long seed) {
    return next(seed) == seed && applies(base);
  }
}
