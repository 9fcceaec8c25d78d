package dev.faultline.campaign;

import dev.faultline.execution.Reserve;
import java.util.List;

/**
 * What a campaign found. But for the times, and for an end that depends on them, it is the same on
 * any number of threads.
 *
 * @param end why it ended
 * @param counts of the seeds that count: all from the first to the last, without a gap
 * @param groups the failures, by what they have in common; the smallest first
 * @param coverage what the seeds reached
 * @param sample a few of the runs, to run them again elsewhere
 * @param events of all these seeds
 * @param simulatedNanos virtual time of all these seeds
 * @param wallNanos how long it took on this machine
 * @param clientBusy operations of all these seeds that never started, though all that their clients
 *     did meanwhile succeeded
 */
public record CampaignResult(
    CampaignEnd end,
    SeedCounts counts,
    List<FailureGroup> groups,
    Coverage coverage,
    List<SampledRun> sample,
    long events,
    long simulatedNanos,
    long wallNanos,
    long clientBusy) {
  public CampaignResult {
    groups = List.copyOf(groups);
    sample = List.copyOf(sample);
  }

  /** Returns false if a thread may have been abandoned, or the machine is at its limits. */
  public boolean endedNormally() {
    return end instanceof CampaignEnd.AllSeeds
        || end instanceof CampaignEnd.TimeUp
        || end instanceof CampaignEnd.EnoughFailures;
  }

  /** Returns whether a seed could not be run, unless the system under test exhausted the memory. */
  public boolean hasInternalError() {
    return end instanceof CampaignEnd.Broke
        && groups.stream().noneMatch(group -> Reserve.isNeededAfter(group.smallest().result()));
  }

  /** A result of clients that had time for everything. */
  public CampaignResult(
      CampaignEnd end,
      SeedCounts counts,
      List<FailureGroup> groups,
      Coverage coverage,
      List<SampledRun> sample,
      long events,
      long simulatedNanos,
      long wallNanos) {
    this(end, counts, groups, coverage, sample, events, simulatedNanos, wallNanos, 0);
  }
}
