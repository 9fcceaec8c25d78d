package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Verdict;
import dev.faultline.execution.OutOfMemoryReserve;
import dev.faultline.scenario.Protocols;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of a campaign. It does not depend on the number of threads, except for wall-clock
 * times and for where a wall-clock limit ends the campaign.
 *
 * @param end why the campaign ended
 * @param counts the number of seeds with each outcome; on one machine, the counted seeds are
 *     consecutive
 * @param groups the failures, grouped by signature, the group with the shortest failing run first
 * @param coverage the facts, coverage goals and checks that the seeds reached
 * @param sample a few runs, to be repeated in another JVM
 * @param events the number of simulated events over all counted seeds
 * @param simulatedNanos the total virtual time of all counted seeds
 * @param recoveryNanos the part of that time in recovery phases
 * @param wallNanos how long the campaign took on this machine
 * @param clientBusy the number of operations that never started because their clients were busy
 *     with operations that succeeded
 * @param coveredBlocks the ids of the basic blocks that programs have run
 * @param undecided the first undecided seed for each of a few reasons
 * @param faults how many faults of each kind were injected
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
    long clientBusy,
    long recoveryNanos,
    List<Integer> coveredBlocks,
    List<UndecidedSeed> undecided,
    SortedMap<String, Long> faults) {
  public CampaignResult {
    groups = List.copyOf(groups);
    sample = List.copyOf(sample);
  }

  /**
   * Returns whether the campaign ran all its seeds, or reached its time or failure limit. After any
   * other end, a thread may have been abandoned or memory may be short.
   */
  public boolean endedNormally() {
    return end instanceof CampaignEnd.AllSeeds
        || end instanceof CampaignEnd.TimeUp
        || end instanceof CampaignEnd.EnoughFailures;
  }

  /** Returns whether a seed could not be run, other than because the system ran out of memory. */
  public boolean hasInternalError() {
    return end instanceof CampaignEnd.Broke
        && groups.stream()
            .noneMatch(group -> OutOfMemoryReserve.isNeededAfter(group.smallest().result()));
  }

  /**
   * Returns a copy that includes the run of the scenario's own seed: as a further seed if it
   * failed, and otherwise for the gates that no seed has evaluated.
   */
  public CampaignResult withOwnSeed(SeedRun own, Protocols protocols) {
    FailureGrouper failures = new FailureGrouper();
    own.violation()
        .ifPresent(first -> failures.add(FailedSeeds.of(own.seed(), own, first, protocols), own));
    SortedMap<String, Long> checks = new TreeMap<>(coverage.checks());
    own.scenario().thresholds().forEach(gate -> checks.merge(gate.name(), 1L, Math::max));
    return new CampaignResult(
        end,
        own.failed() ? counts.plus(own.outcome()) : counts,
        Stream.concat(groups.stream(), failures.all().stream()).toList(),
        own.result().verdict() == Verdict.UNDECIDED
            ? coverage
            : new Coverage(coverage.facts(), coverage.signs(), checks),
        sample,
        events,
        simulatedNanos,
        wallNanos,
        clientBusy,
        recoveryNanos,
        coveredBlocks,
        undecided,
        faults);
  }

  /** Returns a copy with another wall-clock time. */
  public CampaignResult withWallNanos(long nanos) {
    return new CampaignResult(
        end,
        counts,
        groups,
        coverage,
        sample,
        events,
        simulatedNanos,
        nanos,
        clientBusy,
        recoveryNanos,
        coveredBlocks,
        undecided,
        faults);
  }
}
