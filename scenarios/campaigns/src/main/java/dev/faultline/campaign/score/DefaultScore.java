package dev.faultline.campaign.score;

import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The results of {@code fuzz} with default settings, for each flaw and for the correct protocol.
 *
 * @param tallies the results for each flaw
 * @param correct the number of seeds with each outcome under the correct protocol
 * @param alarms the failures of the correct protocol, which are false alarms
 */
public record DefaultScore(
    DefaultPlan plan,
    List<DefaultCampaignResults> tallies,
    SeedCounts correct,
    List<SeedRun> alarms) {
  public DefaultScore {
    tallies = List.copyOf(tallies);
    alarms = List.copyOf(alarms);
  }

  /**
   * Returns whether a campaign missed a flaw that it should find, or raised a false alarm.
   *
   * @param special tests whether a flaw needs special conditions, and so may be missed here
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

  /** Returns whether flaws were also searched for without the protocol's invariants. */
  public boolean judgesByHistory() {
    return plan.historySeeds() > 0 && !tallies.isEmpty();
  }

  /** Counts the flaws that at least so many campaigns found without the protocol's invariants. */
  public long foundByHistory(int campaigns) {
    return tallies.stream().filter(tally -> tally.byHistory().caught() >= campaigns).count();
  }

  /**
   * Returns how many seeds it typically takes to find a flaw: the median over each flaw's
   * campaigns, and then the median over all flaws. It is 0 if there are no flaws.
   */
  int medianSeeds() {
    List<Integer> medians =
        tallies.stream().map(tally -> tally.hunts().seedsAt(0.5)).sorted().toList();
    return medians.isEmpty() ? 0 : medians.get((medians.size() - 1) / 2);
  }

  /** Like {@link #medianSeeds}, for CPU time; empty if most flaws were missed. */
  OptionalLong medianCpuNanos() {
    return DefaultCampaignResults.median(
        tallies.stream().map(DefaultCampaignResults::cpuNanos).toList());
  }
}
