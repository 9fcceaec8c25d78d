package dev.faultline.campaign.score;

import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.function.Predicate;

/**
 * What the default campaign makes of the flaws of a protocol, and of the correct protocol.
 *
 * @param tallies by flaw
 * @param correct the seeds of the correct protocol
 * @param alarms its failures, all of them false
 */
public record DefaultScore(
    DefaultPlan plan, List<DefaultTally> tallies, SeedCounts correct, List<SeedRun> alarms) {
  public DefaultScore {
    tallies = List.copyOf(tallies);
    alarms = List.copyOf(alarms);
  }

  /**
   * Did a campaign miss a flaw that it should find, or was the correct protocol blamed?
   *
   * @param special does a flaw need circumstances of its own, so that it may be missed here?
   */
  public boolean isWanting(Predicate<Flaw> special) {
    return correct.failed() > 0
        || tallies.stream()
            .anyMatch(tally -> !tally.hunts().isCaught() && !special.test(tally.flaw()));
  }

  /** How many flaws every campaign found. */
  long found() {
    return tallies.stream().filter(tally -> tally.hunts().isCaught()).count();
  }

  /** Half of the flaws take no more seeds, each by the median of its campaigns; 0 for no flaws. */
  int medianSeeds() {
    List<Integer> medians =
        tallies.stream().map(tally -> tally.hunts().seedsAt(0.5)).sorted().toList();
    return medians.isEmpty() ? 0 : medians.get((medians.size() - 1) / 2);
  }
}
