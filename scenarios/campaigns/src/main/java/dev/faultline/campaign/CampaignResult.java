package dev.faultline.campaign;

import dev.faultline.execution.Reserve;
import java.util.List;

/**
 * The result of a campaign. It does not depend on the number of threads, except for wall-clock
 * times and for an end caused by them.
 *
 * @param end why it ended
 * @param counts the outcomes of the counted seeds, which are consecutive
 * @param groups the failures, grouped by signature, smallest first
 * @param coverage what the seeds reached
 * @param sample a few runs, to be repeated in another JVM
 * @param events the total over all counted seeds
 * @param simulatedNanos the total virtual time of all counted seeds
 * @param wallNanos how long it took on this machine
 * @param clientBusy the operations that never started because their clients were busy with
 *     operations that succeeded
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

  /** Creates a result in which no operation was lost to busy clients. */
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
