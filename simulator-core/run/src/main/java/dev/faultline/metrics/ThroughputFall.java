package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NumberFormats;
import java.util.Optional;

/**
 * A throughput that a fault at least halved in a closed loop. Slower responses are no dip, but such
 * a loop then sends less, so its few slow operations understate what the fault costs. In an open
 * loop, the lost and slow operations show that.
 *
 * @param from when the fault began, or else the measurement
 * @param to when it ended, or else the fault phase
 * @param during successes per second in that time
 * @param normal the same in the baseline, or before a fault that is close to no other if that is
 *     less
 * @param exceedsOutages whether it was also halved outside the outages
 */
public record ThroughputFall(
    FaultImpact impact, long from, long to, double during, double normal, boolean exceedsOutages) {
  /** Fewer successes say nothing about a rate. */
  public static final int MIN_SUCCESSES = 20;

  private static final double NOTABLE_FALL = 0.5;

  public static Optional<ThroughputFall> of(FaultImpact impact, Ending ending) {
    ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
    OperationSummary.Span span = FaultPhases.during(impact.fault(), levels);
    long from = span.from();
    long to = span.to();
    if (!levels.isClosedLoop() || from >= to) {
      return Optional.empty();
    }
    // A blocked loop may send nothing during a fault, so FaultPhases has no figures for it.
    PhaseFigures during = PhaseFigures.of(levels, Optional.empty(), from, to);
    boolean followsFault = levels.faults().changeUpTo(from - 1) > Math.max(0, from - Dip.BRIEF);
    double expected =
        impact.overlaps() || followsFault
            ? baselineThroughput(levels, span)
            : throughputBefore(impact, ending);
    if (!isHalved(during.completed(), expected, to - from)) {
      return Optional.empty();
    }
    double normal = Math.min(expected, baselineThroughput(levels, span));
    if (!isHalved(during.completed(), normal, to - from)) {
      return Optional.empty();
    }
    long inOutages = Math.max(impact.outageNanos(), outageNanos(levels, from, to));
    boolean exceedsOutages = isHalved(during.completed(), normal, to - from - inOutages);
    return Optional.of(
        new ThroughputFall(impact, from, to, during.throughput(), normal, exceedsOutages));
  }

  private static double baselineThroughput(ServiceLevels levels, OperationSummary.Span span) {
    return PhaseFigures.of(levels.baseline(), Optional.empty(), span.from(), span.to())
        .throughput();
  }

  private static double throughputBefore(FaultImpact impact, Ending ending) {
    return new FaultPhases(impact, ending)
        .of(FaultPhases.Phase.BEFORE)
        .filter(figures -> figures.completed() >= MIN_SUCCESSES)
        .map(PhaseFigures::throughput)
        .orElse(0.0);
  }

  /** Includes the outages of other faults. */
  private static long outageNanos(ServiceLevels levels, long from, long to) {
    return BinarySearch.overlapping(
            from, to, levels.outageSpans(), OperationSummary.Span::from, OperationSummary.Span::to)
        .stream()
        .mapToLong(span -> Math.min(to, span.to()) - Math.max(from, span.from()))
        .sum();
  }

  /**
   * Returns the squared fall times its duration. Of overlapping faults, the one whose period
   * matches the fall best has the largest, as in a least-squares fit of a step.
   */
  public double severity() {
    return (normal - during) * (normal - during) * (double) nanos();
  }

  /** Returns for how long the fault was active. */
  public long nanos() {
    return to - from;
  }

  private static boolean isHalved(long completed, double normal, long nanos) {
    double expected = normal * (double) nanos / 1e9;
    return expected >= MIN_SUCCESSES && (double) completed <= NOTABLE_FALL * expected;
  }

  /** Returns a phrase such as {@code 61.4/s instead of 844/s}. */
  public String describe() {
    return rate(during) + " instead of " + rate(normal);
  }

  /** Returns {@link #describe}, and which fault it is about. */
  public String withFault(Ending ending) {
    return describe() + " during " + new FaultPhases(impact, ending).describeFaults();
  }

  public static String rate(double perSecond) {
    return perSecond > 0 && perSecond < 0.1
        ? NumberFormats.rate(perSecond)
        : NumberFormats.significant(perSecond) + "/s";
  }
}
