package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The results of the default campaigns for one flaw.
 *
 * @param encounters one for each campaign, in order
 */
public record DefaultTally(Flaw flaw, List<Encounter> encounters) {
  public DefaultTally {
    encounters = List.copyOf(encounters);
  }

  /** Returns the number of seeds that each campaign needed to find the flaw. */
  Tally hunts() {
    return new Tally(flaw, Search.RANDOM, encounters.stream().map(Encounter::hunt).toList());
  }

  /** Returns the share of all seeds whose run the flaw changes, in [0, 1]. */
  double differs(long seeds) {
    return (double) sum(Encounter::differing) / seeds;
  }

  /**
   * Returns the share of runs that fail among those that the flaw changes, in [0, 1]; 0 if there
   * are no such runs.
   */
  double fails() {
    return (double) sum(Encounter::failed) / Math.max(1, sum(Encounter::tried));
  }

  private long sum(ToIntFunction<Encounter> count) {
    return encounters.stream().mapToInt(count).sum();
  }
}
