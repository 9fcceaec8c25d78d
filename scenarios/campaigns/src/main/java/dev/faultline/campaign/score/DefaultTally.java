package dev.faultline.campaign.score;

import dev.faultline.campaign.search.Search;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * How a flaw fared in the default campaigns.
 *
 * @param encounters of each campaign, in order
 */
public record DefaultTally(Flaw flaw, List<Encounter> encounters) {
  public DefaultTally {
    encounters = List.copyOf(encounters);
  }

  /** The seeds until it was caught. */
  Tally hunts() {
    return new Tally(flaw, Search.RANDOM, encounters.stream().map(Encounter::hunt).toList());
  }

  /** In how many of so many seeds it makes a difference, in [0, 1]. */
  double differs(long seeds) {
    return (double) sum(Encounter::differing) / seeds;
  }

  /** How many of the runs in which it makes a difference fail, in [0, 1]; 0 if it never does. */
  double fails() {
    return (double) sum(Encounter::failed) / Math.max(1, sum(Encounter::tried));
  }

  private long sum(ToIntFunction<Encounter> count) {
    return encounters.stream().mapToInt(count).sum();
  }
}
