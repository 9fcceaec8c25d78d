package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Symptoms;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds reasons to doubt a pass of the {@code timeToDetect} gate: lasting harm that a detection
 * within the limit should have ended.
 */
final class DetectionTimeCaveatFinder {
  private final long limit;
  private final List<FaultImpact> impacts;
  private final FaultImpactPeriods periods;
  private final Disruptions found;
  private final Supplier<RecoveryTimeCaveatFinder> hiddenDegradation;
  private final NavigableMap<Long, List<Symptoms.Suspicion>> suspicions;

  DetectionTimeCaveatFinder(Threshold limit, List<FaultImpact> impacts, Ending ending) {
    this.limit = (long) limit.limit();
    this.impacts = impacts;
    this.periods = new FaultImpactPeriods(impacts, ending.duration());
    this.found = Traffic.of(ending).disruptions();
    this.hiddenDegradation = () -> new RecoveryTimeCaveatFinder(limit, impacts, ending);
    this.suspicions = FaultImpactAnalysis.suspicionsByTime(ending);
  }

  /** Returns whether responses stayed slow past the detection limit, as retries can hide losses. */
  boolean isSlowAfterLimit(FaultImpact impact) {
    // Time spent queued at a busy client is not attributed to the system.
    return periods.isSlow(
        found,
        impact,
        impact.fault().from() + limit,
        impact.until(),
        FaultImpactPeriods.byCount(
            bucket -> bucket.slowest() >= found.outageThreshold() ? bucket.slow() : 0));
  }

  /** Returns the first reason why a pass is inconclusive. */
  Optional<String> caveat() {
    return partlySuspected().or(this::suspectedLate).or(this::unnoticedHarm);
  }

  /**
   * Returns a reason for an undecided verdict if service may not have recovered in time after an
   * undetected fault. A pass assumes that it did.
   */
  private Optional<String> unnoticedHarm() {
    return hiddenDegradation
        .get()
        .caveat(impact -> impact.detect().stayedOut() && impact.detect().nanos() > limit)
        .map(why ->
            "the fault was not detected, and recovery may have required its detection; " + why);
  }

  /** Finds a fault that degraded service to its end while some of its nodes were not suspected. */
  private Optional<String> partlySuspected() {
    return impacts.stream()
        .filter(impact -> affected(impact).size() > 1 && impact.detect().measured().isPresent())
        .filter(impact -> dipsToItsEnd(impact) || isSlowAfterLimit(impact))
        .filter(impact -> suspected(impact) < affected(impact).size())
        .findFirst()
        .map(impact ->
            "only "
                + suspected(impact)
                + " of the "
                + affected(impact).size()
                + " nodes hit by "
                + impact.inWords()
                + " were suspected, and service stayed degraded");
  }

  private static List<NodeId> affected(FaultImpact impact) {
    return impact.fault().affected().nodes();
  }

  private boolean dipsToItsEnd(FaultImpact impact) {
    long lasted = Math.min(impact.fault().to(), impact.until()) - impact.fault().from();
    return impact.recover().nanos() > Math.max(limit, lasted - Disruptions.QUIET);
  }

  private Stream<Symptoms.Suspicion> suspicions(FaultImpact impact) {
    return suspicions.subMap(impact.fault().from(), true, impact.until(), true).values().stream()
        .flatMap(List::stream)
        .filter(each -> impact.fault().affected().explains(each.node(), each.suspect()));
  }

  /** Counts a fault's nodes that were suspected, or that suspected a peer across a faulty link. */
  private long suspected(FaultImpact impact) {
    return suspicions(impact)
        .flatMap(each -> Stream.of(each.suspect(), each.node()))
        .filter(affected(impact)::contains)
        .distinct()
        .count();
  }

  /**
   * Finds an affected node that was suspected only after the time limit, while service was still
   * degraded. The time to detect a link fault would miss it, because it counts only the first
   * suspected node.
   */
  private Optional<String> suspectedLate() {
    return impacts.stream()
        .filter(impact -> affected(impact).size() > 1)
        .filter(impact -> impact.recover().nanos() > limit || isSlowAfterLimit(impact))
        .flatMap(impact -> {
          Set<NodeId> seen = new HashSet<>();
          return suspicions(impact)
              .filter(each -> affected(impact).contains(each.suspect()) && seen.add(each.suspect()))
              .filter(each -> each.time() - impact.fault().from() > limit)
              .map(each ->
                  each.suspect()
                      + ", hit by "
                      + impact.inWords()
                      + ", was suspected only after "
                      + ThresholdResultBuilder.time(each.time() - impact.fault().from())
                      + ", and service was not back within the limit");
        })
        .findFirst();
  }
}
