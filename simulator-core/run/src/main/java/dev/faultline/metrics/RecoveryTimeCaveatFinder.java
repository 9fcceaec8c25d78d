package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import dev.faultline.history.Tally.Span;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds evidence that service was degraded beyond the recovery limit, although no dip shows it. */
final class RecoveryTimeCaveatFinder {

  private static final long SECOND = 1_000_000_000;

  /** An operation is hung if it takes this many times the slowest pre-fault one, or longer. */
  private static final int HANG_FACTOR = 3;

  private final Threshold limit;
  private final List<FaultImpact> impacts;
  private final FaultImpactPeriods periods;
  private final Ending ending;
  private final Disruptions found;
  private final CoordinatedOmission omitted;
  private final PreFaultLossBaseline baseline;
  private final boolean isUnsettled;
  private final long hang;

  /** Creates the analysis from the impacts of one or more faults, in order of start time. */
  RecoveryTimeCaveatFinder(Threshold limit, List<FaultImpact> impacts, Ending ending) {
    this.limit = limit;
    this.impacts = impacts;
    this.periods = new FaultImpactPeriods(impacts, ending.duration());
    this.ending = ending;
    this.omitted = CoordinatedOmission.of(ending);
    this.found = omitted.found();
    long warmUp = omitted.measured().from();
    long firstFault = impacts.getFirst().fault().from();
    long lastEnd = impacts.stream().mapToLong(FaultImpact::until).max().orElseThrow();
    this.baseline = PreFaultLossBaseline.of(found, warmUp, firstFault);
    long slowestBefore =
        found.bucketsIn(Math.max(warmUp, firstFault / 2), firstFault).stream()
            .filter(bucket -> bucket.to() + bucket.slowest() <= firstFault)
            .mapToLong(Bucket::slowest)
            .max()
            .orElse(0);
    this.hang = Math.max(Disruptions.hang(found.outageThreshold()), HANG_FACTOR * slowestBefore);
    this.isUnsettled =
        baseline.background().lost() > 0
            && (FaultFreeLossRate.isTransient(found, warmUp, firstFault, lastEnd)
                || baseline.isPeak());
  }

  /** Returns the first reason why a pass is inconclusive for the selected faults. */
  Optional<String> caveat(Predicate<FaultImpact> which) {
    if (impacts.stream().anyMatch(which) && !found.measuresOutages()) {
      return Optional.of(ThresholdResultBuilder.NO_RECOVERY_TIME);
    }
    if (impacts.stream().anyMatch(which) && !limit.admits((double) (found.outageThreshold() - 1))) {
      return Optional.of(
          "a stall of less than "
              + ThresholdResultBuilder.time(found.outageThreshold())
              + " cannot be distinguished from normal latency");
    }
    return impacts.stream()
        .filter(which)
        .flatMap(impact -> caveatFor(impact).map(why -> impact.inWords() + ": " + why).stream())
        .findFirst();
  }

  private Optional<String> caveatFor(FaultImpact impact) {
    long back = impact.fault().from() + (long) limit.limit();
    long next = periods.nextFault(impact);
    // The next fault also holds up the operations that are in progress when it begins.
    long undisturbedUntil = next == ending.duration() ? next : next - found.outageThreshold();
    if (omitted.exceeds(0, new Span(back, Math.min(back + SECOND, undisturbedUntil)))) {
      return Optional.of(
          "clients were still waiting when the time limit was reached, and "
              + CoordinatedOmission.WHY);
    }
    long slowUntil = found.slowUntil(impact.until(), next, Bucket::slow, Disruptions.SLOW_SHARE);
    return hang(back, slowUntil)
        .or(() -> partialStall(impact))
        .or(() -> nothingServed(impact, back))
        .or(() -> lastingLoss(impact, back))
        .or(() -> lastingSlowdown(impact, back, slowUntil));
  }

  private Optional<String> lastingSlowdown(FaultImpact impact, long back, long until) {
    if (periods.isSlow(found, impact, back, until, FaultImpactPeriods.byTime(omitted.loops()))) {
      return Optional.of(
          "after the time limit, clients still spent more than a tenth of their time on slow answers, and "
              + CoordinatedOmission.WHY);
    }
    return periods.isSlow(found, impact, back, until, FaultImpactPeriods.byCount(Bucket::slow))
        ? Optional.of(
            "after the time limit, more than a tenth of the successes still took "
                + ThresholdResultBuilder.time(found.outageThreshold())
                + " or more from their scheduled start; 'workload.open: unlimited' excludes the wait for a busy client")
        : Optional.empty();
  }

  /**
   * Describes a stall of part of the system that exceeds the limit, if there was one. While one
   * shard fails over, the others answer and hide the outage.
   */
  private Optional<String> partialStall(FaultImpact impact) {
    List<Bucket> own =
        periods.withoutLaterFaults(found.bucketsIn(impact.fault().from(), impact.until()), impact);
    return own.stream()
        .filter(bucket ->
            bucket.slow() > ServiceDipFinder.STRAY && !limit.admits((double) bucket.slowest()))
        .findFirst()
        .map(bucket -> "operations waited up to " + ThresholdResultBuilder.time(bucket.slowest()));
  }

  /**
   * Returns a reason for an undecided verdict if no operation succeeded in a fault's impact period.
   * Its outage may have ended only for lack of load.
   */
  private static Optional<String> nothingServed(FaultImpact impact, long back) {
    return impact.served() == 0 && impact.lost() > 0 && back < impact.until()
        ? Optional.of("no operation that was scheduled during the fault succeeded")
        : Optional.empty();
  }

  private Optional<String> hang(long from, long to) {
    return found.bucketsIn(from, to).stream()
        .filter(bucket -> bucket.slowest() >= hang)
        .findFirst()
        .map(bucket ->
            "an operation that was scheduled after "
                + ThresholdResultBuilder.time(bucket.from())
                + " still took "
                + ThresholdResultBuilder.time(bucket.slowest()));
  }

  /**
   * Returns a reason for an undecided verdict if operations were still being lost after time {@code
   * back}, even at a rate too low to show in any one time bucket. The impact periods of later
   * faults are left out.
   */
  private Optional<String> lastingLoss(FaultImpact impact, long back) {
    List<Bucket> buckets =
        periods.withoutLaterFaults(found.bucketsIn(back, impact.until()), impact).stream()
            .filter(bucket -> bucket.interrupted() == 0)
            .toList();
    if (isUnsettled && buckets.stream().mapToLong(Bucket::lost).sum() > ServiceDipFinder.STRAY) {
      return Optional.of(
          "operations were lost after the time limit, and the system had not settled before the first"
              + " fault; start the faults later");
    }
    return baseline.isExceededBy(buckets, impacts.size())
        ? Optional.of(
            "after the time limit, more operations were still lost than before the faults")
        : Optional.empty();
  }
}
