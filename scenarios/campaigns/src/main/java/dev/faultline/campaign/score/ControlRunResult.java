package dev.faultline.campaign.score;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.search.Search;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a control campaign, which runs the protocol without flaws to detect false alarms.
 *
 * @param profile the name of the flaw-specific base scenario from which the runs were generated, if
 *     any
 * @param counts the number of seeds with each outcome
 * @param alarms the failure groups, which are false alarms
 * @param events the number of events in all runs
 * @param wallNanos how long the runs took on one thread
 */
public record ControlRunResult(
    Search search,
    Optional<String> profile,
    SeedCounts counts,
    List<FailureGroup> alarms,
    long events,
    long wallNanos) {
  public ControlRunResult {
    alarms = List.copyOf(alarms);
  }

  /** Adds up the results of two campaigns, and keeps the strategy and profile of this one. */
  ControlRunResult and(ControlRunResult next) {
    return new ControlRunResult(
        search,
        profile,
        counts.plus(next.counts),
        Stream.concat(alarms.stream(), next.alarms.stream()).toList(),
        events + next.events,
        wallNanos + next.wallNanos);
  }
}
