package dev.faultline.campaign.swarm;

import dev.faultline.random.Luck;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Shortens generated runs that would have many events. Most bugs show early in a run, so several
 * short runs with different settings find them sooner than one long run, and shrink faster.
 */
final class RunLengthLimiter {
  /** The probability that a run keeps its length, for the bugs that need a long history. */
  private static final double FULL_LENGTH_PROBABILITY = 0.125;

  // The range of the amount of work in a shortened run, in operations.
  private static final double MIN_WORK = 200;
  private static final double MAX_WORK = 1_600;

  /** The cost of heartbeats and other background work during one timeout, in operations. */
  private static final double WORK_PER_TIMEOUT = 6;

  /** The shortest run, in timeouts: enough to elect a leader, lose it, and elect another. */
  private static final double MIN_TIMEOUTS = 8;

  private RunLengthLimiter() {}

  /**
   * Returns the length of a run, which is at most the drawn one.
   *
   * @param rate the rate of operations, if there is a workload
   * @param ranges scaled to the longest timeout of the run's own configuration
   */
  static Duration limit(Duration drawn, Optional<Rate> rate, DefaultFuzzRanges ranges, Luck luck) {
    if (luck.at("full").chance(FULL_LENGTH_PROBABILITY)) {
      return drawn;
    }
    double operationsPerTimeout =
        rate.map(each -> ranges.timeScaleNanos() / each.meanNanos()).orElse(0.0);
    double work = luck.at("work").magnitude(MIN_WORK, MAX_WORK);
    double timeouts = Math.max(MIN_TIMEOUTS, work / (operationsPerTimeout + WORK_PER_TIMEOUT));
    return Collections.min(List.of(drawn, ranges.times(timeouts)));
  }
}
