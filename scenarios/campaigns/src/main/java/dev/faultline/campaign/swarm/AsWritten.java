package dev.faultline.campaign.swarm;

import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Healing;
import java.util.List;
import java.util.Optional;

/**
 * The seeds of a campaign that run the scenario as it is written. Its faults go by its own servers,
 * settings, load and times, so all of these stay. Which seeds they are depends on their number
 * alone, so that one seed can be run again without the others.
 */
public final class AsWritten {
  /** One in so many: a written scenario often takes ten times as long as a drawn one. */
  static final int ONE_IN = 20;

  private AsWritten() {}

  /** The first such seed from this one on; it wraps around like the seeds of a campaign. */
  public static long next(long seed) {
    return seed + Math.floorMod(1 - Math.floorMod(seed, ONE_IN), ONE_IN);
  }

  /** Does the scenario have faults or a load that drawn seeds replace? */
  public static boolean applies(Scenario base) {
    Keeping keeping = Keeping.of(base);
    return (!base.faults().isEmpty() && !keeping.says(Kept.FAULTS))
        || (base.workload().isPresent() && !keeping.says(Kept.WORKLOAD));
  }

  /** Is it one of these seeds? */
  public static boolean includes(Scenario base, long seed) {
    return next(seed) == seed && applies(base);
  }

  /**
   * The scenario under this seed. Its limits are left out unless it keeps its checks: they may hold
   * for its own seed only, and missing one is no bug of the protocol.
   */
  static Scenario of(Scenario base, long seed, boolean beyondBudget) {
    return base.edited(draft -> {
      draft.seed = seed;
      draft.recorded = Optional.empty();
      draft.fuzz = Optional.empty();
      draft.expect = new Expectation.Pass();
      draft.recovery = beyondBudget ? Healing.NONE : base.recovery();
      draft.checks = checks(base);
    });
  }

  private static List<Check> checks(Scenario base) {
    if (Keeping.of(base).says(Kept.CHECKS)) {
      return base.checks();
    }
    List<Check> rules =
        base.checks().stream().filter(check -> !(check instanceof Check.Limit)).toList();
    return rules.isEmpty() ? List.of(new Check.Rules(base.system().protocol())) : rules;
  }
}
