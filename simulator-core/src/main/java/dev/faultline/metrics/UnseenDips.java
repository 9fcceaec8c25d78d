package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import dev.faultline.history.Tally.Span;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Signs that service was not back within a limit, although no dip shows it. */
final class UnseenDips {

  private static final long SECOND = 1_000_000_000;

  /** Where latency has a long tail, a later operation takes so many times the slowest by chance. */
  private static final int TAIL = 3;

  private final Threshold limit;
  private final List<FaultImpact> impacts;
  private final Stretches stretches;
  private final Ending ending;
  private final Disruptions found;
  private final OmittedLoad omitted;
  private final LossBaseline baseline;
  private final boolean isUnsettled;
  private final long hang;

  /** For at least one fault, in the order of their beginnings. */
  UnseenDips(Threshold limit, List<FaultImpact> impacts, Ending ending) {
    this.limit = limit;
    this.impacts = impacts;
    this.stretches = new Stretches(impacts, ending.duration());
    this.ending = ending;
    this.omitted = OmittedLoad.of(ending);
    this.found = omitted.found();
    long warmUp = omitted.measured().from();
    long firstFault = impacts.getFirst().fault().from();
    long lastEnd = impacts.stream().mapToLong(FaultImpact::until).max().orElseThrow();
    this.baseline = LossBaseline.of(found, warmUp, firstFault);
    long slowestBefore =
        found.bucketsIn(Math.max(warmUp, firstFault / 2), firstFault).stream()
            .filter(bucket -> bucket.to() + bucket.slowest() <= firstFault)
            .mapToLong(Bucket::slowest)
            .max()
            .orElse(0);
    this.hang = Math.max(Disruptions.hang(found.outageThreshold()), TAIL * slowestBefore);
    this.isUnsettled =
        baseline.background().lost() > 0
            && (Background.isTransient(found, warmUp, firstFault, lastEnd) || baseline.isOfPeak());
  }

  /** The first such sign for some of the faults, in words. */
  Optional<String> doubt(Predicate<FaultImpact> which) {
    if (impacts.stream().anyMatch(which) && !limit.admits((double) (found.outageThreshold() - 1))) {
      return Optional.of(
          "a stall of less than "
              + Measured.time(found.outageThreshold())
              + " cannot be told from normal latency");
    }
    return impacts.stream()
        .filter(which)
        .flatMap(impact -> doubtOf(impact).map(why -> impact.inWords() + ": " + why).stream())
        .findFirst();
  }

  private Optional<String> doubtOf(FaultImpact impact) {
    long back = impact.fault().from() + (long) limit.limit();
    long next = stretches.nextFault(impact);
    // The next fault also holds up the operations that are in progress when it begins.
    long undisturbedUntil = next == ending.duration() ? next : next - found.outageThreshold();
    if (omitted.exceeds(0, new Span(back, Math.min(back + SECOND, undisturbedUntil)))) {
      return Optional.of("clients still waited at the limit, and " + OmittedLoad.WHY);
    }
    long slowUntil = found.slowUntil(impact.until(), next, Bucket::slow, Disruptions.SLOW_SHARE);
    return hang(back, slowUntil)
        .or(() -> partialStall(impact))
        .or(() -> nothingServed(impact, back))
        .or(() -> lastingLoss(impact, back))
        .or(() -> lastingSlowdown(impact, back, slowUntil));
  }

  private Optional<String> lastingSlowdown(FaultImpact impact, long back, long until) {
    if (stretches.isSlow(found, impact, back, until, Stretches.byTime(omitted.loops()))) {
      return Optional.of(
          "after the limit clients still spent more than a tenth of their time on slow answers, and "
              + OmittedLoad.WHY);
    }
    return stretches.isSlow(found, impact, back, until, Stretches.byCount(Bucket::slow))
        ? Optional.of(
            "after the limit more than a tenth of the successes still took "
                + Measured.time(found.outageThreshold())
                + " or more from when they were due; workload.open: unlimited leaves out waits for busy clients")
        : Optional.empty();
  }

  /** While one shard fails over the others answer, so there is no outage, and little is lost. */
  private Optional<String> partialStall(FaultImpact impact) {
    List<Bucket> own =
        stretches.withoutLaterFaults(
            found.bucketsIn(impact.fault().from(), impact.until()), impact);
    return own.stream()
        .filter(bucket -> bucket.slow() > Dips.STRAY && !limit.admits((double) bucket.slowest()))
        .findFirst()
        .map(bucket -> "operations waited up to " + Measured.time(bucket.slowest()));
  }

  /** An outage also ends where nobody tries, which shows no recovery. */
  private static Optional<String> nothingServed(FaultImpact impact, long back) {
    return impact.served() == 0 && impact.lost() > 0 && back < impact.until()
        ? Optional.of("no operation that was due while it lasted succeeded")
        : Optional.empty();
  }

  private Optional<String> hang(long from, long to) {
    return found.bucketsIn(from, to).stream()
        .filter(bucket -> bucket.slowest() >= hang)
        .findFirst()
        .map(bucket ->
            "an operation that was due after "
                + Measured.time(bucket.from())
                + " still took "
                + Measured.time(bucket.slowest()));
  }

  /** A loss can be too small to show in any one bucket. Later faults answer for their own. */
  private Optional<String> lastingLoss(FaultImpact impact, long back) {
    List<Bucket> buckets =
        stretches.withoutLaterFaults(found.bucketsIn(back, impact.until()), impact).stream()
            .filter(bucket -> bucket.interrupted() == 0)
            .toList();
    if (isUnsettled && buckets.stream().mapToLong(Bucket::lost).sum() > Dips.STRAY) {
      return Optional.of(
          "operations were lost after the limit, and the system had not settled before the first"
              + " fault; start the faults later");
    }
    return baseline.isExceededBy(buckets, impacts.size())
        ? Optional.of("after the limit more operations were still lost than before the faults")
        : Optional.empty();
  }
}
