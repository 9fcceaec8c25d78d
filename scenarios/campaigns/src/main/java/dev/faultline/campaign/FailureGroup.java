package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import java.util.List;

/**
 * Failures that look alike.
 *
 * @param shape what they have in common
 * @param count how many seeds failed so
 * @param seeds the first of them, at most {@link #SHOWN}
 * @param smallest the run with the fewest events, the first of equals
 * @param fileName a name for its files, which no other group of the campaign has
 */
public record FailureGroup(
    Shape shape, long count, List<Long> seeds, SeedRun smallest, String fileName) {
  /** So many seeds of a group are kept. */
  public static final int SHOWN = 10;

  public FailureGroup {
    seeds = List.copyOf(seeds);
  }

  /** The only group whose shape has that name. */
  public FailureGroup(Shape shape, long count, List<Long> seeds, SeedRun smallest) {
    this(shape, count, seeds, smallest, shape.fileName());
  }
}
