package dev.faultline.campaign.search;

import dev.faultline.scenario.Scenario;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** The search strategies by name. */
public enum Search {
  /** Every seed draws its scenario, and chance answers within it. */
  RANDOM {
    @Override
    public Strategy over(LongFunction<Scenario> swarm, Predicate<Scenario> permitted) {
      return new RandomStrategy(swarm);
    }
  },
  /** As random, with delays that have priorities and few moments at which these change. */
  PCT {
    @Override
    public Strategy over(LongFunction<Scenario> swarm, Predicate<Scenario> permitted) {
      return new PctStrategy(swarm);
    }
  },
  /** As random, half of the time; otherwise changes a run that went new ways. */
  COVERAGE {
    @Override
    public boolean learns() {
      return true;
    }

    @Override
    public Strategy over(LongFunction<Scenario> swarm, Predicate<Scenario> permitted) {
      return new CoverageStrategy(swarm, permitted);
    }
  };

  /** As the command line names it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Does what a seed runs depend on the seeds before it? */
  public boolean learns() {
    return false;
  }

  /**
   * A strategy for one campaign, which may run anything.
   *
   * @see #over(LongFunction, Predicate)
   */
  public Strategy over(LongFunction<Scenario> swarm) {
    return over(swarm, scenario -> true);
  }

  /**
   * A strategy for one campaign.
   *
   * @param swarm draws the scenario of a seed: complete, and with that seed
   * @param permitted may a scenario be run that was not drawn but changed?
   */
  public abstract Strategy over(LongFunction<Scenario> swarm, Predicate<Scenario> permitted);
}
