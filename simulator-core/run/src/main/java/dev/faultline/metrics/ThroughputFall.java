package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;

/**
 * A throughput that a fault at least halved in a closed loop. Slower responses are no dip, but such
 * a loop then sends less, so its few slow operations understate what the fault costs. In an open
 * loop, the lost and slow operations show that.
 *
 * @param from when the fault began, or else the measurement
 * @param to when it ended, or else the fault phase
 * @param during successes per second in that time
 * @param normal the same without the fault: in the baseline, or before the fault if that is less
 * @param exceedsOutages whether it was also halved outside the fault's outages
 */
public record ThroughputFall(
    FaultImpact impact, long from, long to, double during, double normal, boolean exceedsOutages) {
  /** Fewer successes say nothing about a rate. */
  public static final int MIN_SUCCESSES = 20;

  private static final double NOTABLE_FALL = 0.5;

  public static Optional<ThroughputFall> of(FaultImpact impact, Ending ending) {
    ServiceLevels levels = Traffic.of(ending).serviceLevels();
    long from = Math.max(impact.fault().from(), levels.measuredFrom());
    long to = Math.min(impact.fault().spent(), levels.faults().until());
    if (!levels.isClosedLoop() || from >= to) {
      return Optional.empty();
    }
    // A blocked loop may send nothing during a fault, so FaultPhases has no figures for it.
    PhaseFigures during = PhaseFigures.of(levels, Optional.empty(), from, to);
    double before =
        new FaultPhases(impact, ending)
            .of(FaultPhases.Phase.BEFORE)
            .filter(figures -> figures.completed() >= MIN_SUCCESSES)
            .map(PhaseFigures::throughput)
            .orElse(0.0);
    if (!isHalved(during.completed(), before, to - from)) {
      return Optional.empty();
    }
    double normal =
        Math.min(
            before, PhaseFigures.of(levels.baseline(), Optional.empty(), from, to).throughput());
    boolean exceedsOutages = isHalved(during.completed(), normal, to - from - impact.outageNanos());
    return Optional.of(
            new ThroughputFall(impact, from, to, during.throughput(), normal, exceedsOutages))
        .filter(any -> isHalved(during.completed(), normal, to - from));
  }

  /**
   * Returns the falls of the faults that overlap, beyond their outages. A fall is left out if
   * another fault explains it better.
   */
  public static List<ThroughputFall> ofOverlapping(List<FaultImpact> impacts, Ending ending) {
    ServiceLevels levels = Traffic.of(ending).serviceLevels();
    List<ThroughputFall> falls =
        impacts.stream()
            .filter(FaultImpact::overlaps)
            .flatMap(impact -> of(impact, ending).stream())
            .filter(ThroughputFall::exceedsOutages)
            .toList();
    return falls.stream()
        .filter(fall -> falls.stream().noneMatch(other -> other.explains(fall, levels)))
        .toList();
  }

  /** If neither fall extends beyond the other, the lower throughput shows the likelier cause. */
  private boolean explains(ThroughputFall other, ServiceLevels levels) {
    return from < other.to
        && other.from < to
        && !other.isHalvedOutside(this, levels)
        && (during < other.during || isHalvedOutside(other, levels));
  }

  /**
   * The faults that follow the other without a break count as its part: they have no fall of their
   * own, because throughput was low before them.
   */
  private boolean isHalvedOutside(ThroughputFall other, ServiceLevels levels) {
    long end = other.to;
    for (FaultSpan fault : levels.faults().faults()) {
      end = fault.from() == end ? fault.spent() : end;
    }
    long sharedFrom = Math.max(from, other.from);
    long sharedTo = Math.min(to, end);
    long outside = completed(levels, from, sharedFrom) + completed(levels, sharedTo, to);
    return isHalved(outside, normal, nanos() - (sharedTo - sharedFrom));
  }

  private static long completed(ServiceLevels levels, long from, long to) {
    return from < to ? PhaseFigures.of(levels, Optional.empty(), from, to).completed() : 0;
  }

  /** Returns for how long the fault was active. */
  public long nanos() {
    return to - from;
  }

  private static boolean isHalved(long completed, double normal, long nanos) {
    double expected = normal * (double) nanos / 1e9;
    return expected >= MIN_SUCCESSES && (double) completed <= NOTABLE_FALL * expected;
  }

  /** Returns how many fewer operations succeeded. */
  public double shortfall() {
    return (normal - during) * (double) nanos() / 1e9;
  }

  /** Returns a phrase such as {@code 61.4/s instead of 844/s}. */
  public String inWords() {
    return rate(during) + " instead of " + rate(normal);
  }

  /** Returns {@link #inWords}, and which fault it is about. */
  public String withFault() {
    return inWords() + " during the fault at " + NumberFormats.since(impact.fault().from());
  }

  public static String rate(double perSecond) {
    return perSecond > 0 && perSecond < 0.1
        ? NumberFormats.rate(perSecond)
        : NumberFormats.significant(perSecond) + "/s";
  }
}
