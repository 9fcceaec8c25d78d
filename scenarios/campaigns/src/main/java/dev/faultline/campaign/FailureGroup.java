package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import java.util.List;

/**
 * A group of failures with the same signature.
 *
 * @param shape the signature
 * @param count the number of seeds in the group
 * @param seeds the first seeds, at most {@link #SHOWN}
 * @param smallest the earliest of the runs with the fewest events
 * @param fileName a name for its files, which no other group of the campaign has
 */
public record FailureGroup(
    FailureSignature shape, long count, List<Long> seeds, SeedRun smallest, String fileName) {
  /** The maximum number of failing seeds that a failure group lists. */
  public static final int SHOWN = 10;

  public FailureGroup {
    seeds = List.copyOf(seeds);
  }
}
