package dev.faultline.cli.shard;

import dev.faultline.campaign.SeedRangeResult;
import java.util.List;
import java.util.Optional;

/**
 * The contents of {@code part.json}: what a shard was asked to do, and what it has done.
 *
 * @param ranges for {@code fuzz}, one for each scenario, or none if the shard has no seeds. A sweep
 *     keeps its runs in journals beside the file
 * @param problem why the shard did not finish its work, if it did not
 */
public record ShardManifest(
    Plan plan, WorkShard shard, List<SeedRangeResult> ranges, Optional<Problem> problem) {
  /**
   * What all parts of a merge must have in common.
   *
   * @param version the version of Faultline
   * @param command see {@link ShardOption#sharedCommand}
   * @param code a digest of Faultline's classes and those of {@code --classpath}
   * @param scenarios a digest of the scenarios, with their data files
   */
  public record Plan(String version, List<String> command, String code, String scenarios) {
    public Plan {
      command = List.copyOf(command);
    }
  }

  /** The reason for an early end, and the exit code of the shard. */
  public record Problem(String message, int exitCode) {}

  public ShardManifest {
    ranges = List.copyOf(ranges);
  }
}
