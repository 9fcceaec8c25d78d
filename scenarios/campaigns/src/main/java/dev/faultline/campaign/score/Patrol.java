package dev.faultline.campaign.score;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.search.Search;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A baseline result: the outcome of a campaign against the correct protocol.
 *
 * @param profile the name of the flaw profile from which the seeds were drawn, if any
 * @param counts of the seeds
 * @param alarms the failure groups, which are false alarms
 * @param events of all runs
 * @param wallNanos how long one thread took
 */
public record Patrol(
    Search search,
    Optional<String> profile,
    SeedCounts counts,
    List<FailureGroup> alarms,
    long events,
    long wallNanos) {
  public Patrol {
    alarms = List.copyOf(alarms);
  }

  /** Merges two results, keeping the strategy and the profile of this one. */
  Patrol and(Patrol next) {
    return new Patrol(
        search,
        profile,
        counts.plus(next.counts),
        Stream.concat(alarms.stream(), next.alarms.stream()).toList(),
        events + next.events,
        wallNanos + next.wallNanos);
  }
}
