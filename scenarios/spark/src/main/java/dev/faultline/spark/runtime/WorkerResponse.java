package dev.faultline.spark.runtime;

import dev.faultline.campaign.Hang;
import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.cli.shard.FatalSeed;
import dev.faultline.cli.shard.SeedRangeResultJson;
import dev.faultline.output.sweep.SweepJournalEntry;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * A worker's answer to {@link WorkerRequest}.
 *
 * @param range for a campaign
 * @param failures the offsets of the failed seeds in the range, if they were asked for
 * @param entries for a sweep, one for each run
 * @param nanos how long the seeds ran, without loading their scenarios
 * @param trouble the seed that ended the range early; the other components are then empty
 * @param error why the worker cannot run any such range
 */
record WorkerResponse(
    Optional<SeedRangeResult> range,
    List<Long> failures,
    List<SweepJournalEntry> entries,
    long nanos,
    Optional<Trouble> trouble,
    Optional<String> error) {

  /**
   * A seed that could not be run to its end.
   *
   * @param offset its position in the range
   * @param what a predicate for the seed, such as {@code ran out of memory}
   * @param isViolation whether the system under test is known to be the cause
   */
  record Trouble(
      long offset, String what, boolean isViolation, Optional<SeedRangeResult.HangSite> hang) {
    static Trouble hang(long offset, SeedRangeResult.HangSite site) {
      return new Trouble(offset, "never returned", true, Optional.of(site));
    }

    static Trouble of(long offset, String what, boolean isViolation) {
      return new Trouble(offset, what, isViolation, Optional.empty());
    }

    /** Returns the description for the user, given the hang that {@link #hang} belongs to. */
    FatalSeed describe(long seed, Optional<Hang> hung) {
      String message = hung.map(Hang::describe).orElse("seed " + seed + " " + what);
      return new FatalSeed(seed, message, isViolation, hung);
    }
  }

  static WorkerResponse ofCampaign(SeedRangeResult range, List<Long> failures) {
    return new WorkerResponse(
        Optional.of(range),
        failures,
        List.of(),
        range.wallNanos(),
        Optional.empty(),
        Optional.empty());
  }

  static WorkerResponse ofSweep(List<SweepJournalEntry> entries, long nanos) {
    return new WorkerResponse(
        Optional.empty(), List.of(), entries, nanos, Optional.empty(), Optional.empty());
  }

  static WorkerResponse of(Trouble trouble) {
    return new WorkerResponse(
        Optional.empty(), List.of(), List.of(), 0, Optional.of(trouble), Optional.empty());
  }

  static WorkerResponse ofError(String error) {
    return new WorkerResponse(
        Optional.empty(), List.of(), List.of(), 0, Optional.empty(), Optional.of(error));
  }

  String toJson() {
    // Messages of the system under test may hold text that UTF-8 cannot encode.
    return SeedRangeResultJson.MAPPER
        .writer()
        .with(JsonWriteFeature.ESCAPE_NON_ASCII)
        .writeValueAsString(this);
  }

  static WorkerResponse parse(String json) {
    return SeedRangeResultJson.MAPPER.readValue(json, WorkerResponse.class);
  }
}
