package dev.faultline.spark.runtime;

import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.search.Search;
import dev.faultline.cli.shard.SeedRangeResultJson;
import java.util.List;
import java.util.Optional;

/**
 * A request from the driver to a worker: a range of a campaign, runs of a sweep, or neither, which
 * only checks that the worker can load the class path.
 *
 * @param classPath the entries of {@code --classpath}, as paths in the worker's data folder
 */
record WorkerRequest(
    List<String> classPath,
    long hangTimeoutNanos,
    Optional<CampaignRange> campaign,
    List<SweepRun> runs) {

  /**
   * Seeds of a campaign.
   *
   * @param scenario a file in the worker's data folder
   * @param listsFailures whether the answer names every failed seed
   */
  record CampaignRange(
      String scenario, Seeds seeds, Search strategy, boolean beyondBudget, boolean listsFailures) {}

  /** A run of a sweep, with the scenario of its point as a file in the worker's data folder. */
  record SweepRun(String scenario, long seed, boolean isCharted) {}

  String toJson() {
    return SeedRangeResultJson.MAPPER.writeValueAsString(this);
  }

  static WorkerRequest parse(String json) {
    return SeedRangeResultJson.MAPPER.readValue(json, WorkerRequest.class);
  }
}
