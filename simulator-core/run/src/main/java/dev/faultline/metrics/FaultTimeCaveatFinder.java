package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Symptoms;
import dev.faultline.history.Tally.Span;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the warnings of the gates on the time to detect or recover. */
final class FaultTimeCaveatFinder {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000_000_000;

  private final long limit;
  private final Ending ending;
  private final Map<FaultSpan, TimeTo> slowResponses;
  private final Map<FaultSpan, TimeTo> slowOperations;
  private final List<FaultImpact> impacts;
  private final ServiceLevels levels;
  private final NavigableMap<Long, List<Symptoms.Suspicion>> suspicions;

  FaultTimeCaveatFinder(Threshold limit, Ending ending) {
    this.limit = (long) limit.limit();
    this.ending = ending;
    Optional<FaultImpactAnalysis> analysis = FaultImpactAnalysis.of(ending);
    this.slowResponses = analysis.map(all -> all.recoveryFromSlowdowns(false)).orElse(Map.of());
    this.slowOperations = analysis.map(all -> all.recoveryFromSlowdowns(true)).orElse(Map.of());
    this.impacts = FaultImpactAnalysis.perFault(analysis);
    this.levels = Traffic.of(ending).serviceLevels();
    this.suspicions = DetectionTimes.suspicionsByTime(ending);
  }

  /** Returns whether the system stayed slow beyond the limit, as when retries hide losses. */
  boolean isSlowAfterLimit(FaultImpact impact) {
    return slowdown(impact, slowResponses).isPresent();
  }

  /**
   * Returns the time to recover from slow operations, if it exceeds the limit and that from dips.
   */
  private Optional<Long> slowdown(FaultImpact impact, Map<FaultSpan, TimeTo> recovery) {
    return Optional.of(recovery.getOrDefault(impact.fault(), TimeTo.NO_DIP).nanos())
        .filter(nanos -> nanos > Math.max(limit, impact.recover().nanos()));
  }

  /** Returns the first reason to doubt that service recovered in time from the selected faults. */
  Optional<String> ofRecovery(Predicate<FaultImpact> which) {
    List<FaultImpact> selected = impacts.stream().filter(which).toList();
    if (selected.isEmpty()) {
      return Optional.empty();
    }
    if (!levels.measuresOutages()) {
      return Optional.of(ThresholdResultBuilder.NO_RECOVERY_TIME);
    }
    if (!levels.objective().isMissedBy(limit + 1)) {
      return Optional.of(
          "a stall of less than "
              + ThresholdResultBuilder.time(levels.objective().nanos())
              + " is not slow; lower slo.latency to measure it");
    }
    return selected.stream()
        .flatMap(impact -> ofRecovery(impact).map(why -> impact.inWords() + ": " + why).stream())
        .findFirst();
  }

  private Optional<String> ofRecovery(FaultImpact impact) {
    long deadline = impact.fault().from() + limit;
    // The next fault also holds up the operations that are in progress when it begins.
    long next = levels.faults().startAfter(impact.fault().from());
    long undisturbed = next == ending.duration() ? next : next - levels.objective().nanos();
    if (CoordinatedOmission.of(ending)
        .exceeds(0, new Span(deadline, Math.min(deadline + SECOND, undisturbed)))) {
      return Optional.of(
          "clients were still waiting when the time limit was reached, and "
              + CoordinatedOmission.WHY);
    }
    Optional<Long> slowdown = slowdown(impact, slowOperations);
    if (slowdown.isPresent()) {
      return Optional.of(
          "operations took over "
              + ThresholdResultBuilder.time(levels.objective().nanos())
              + " for "
              + ThresholdResultBuilder.time(slowdown.get() - slowdown.get() % MILLISECOND)
              + "; state slo.latency to decide whether that counts");
    }
    Optional<ThroughputFall> fall =
        levels.objective().isStated() ? Optional.empty() : ThroughputFall.of(impact, ending);
    if (fall.isPresent() && fall.get().exceedsOutages() && fall.get().nanos() > limit) {
      return Optional.of(
          "throughput was "
              + fall.get().inWords()
              + " for "
              + ThresholdResultBuilder.time(fall.get().nanos())
              + (impact.overlaps() && !FaultImpactAnalysis.canIsolate(impact, ending)
                  ? ", perhaps due to a fault that overlaps it"
                  : "")
              + "; state slo.latency to decide whether the slower responses count");
    }
    long served = levels.firstSuccessFrom(impact.fault().from()).orElse(Long.MAX_VALUE);
    if (served > deadline && deadline < Math.min(impact.until(), undisturbed)) {
      return Optional.of(
          "no new operation succeeded within the time limit; raise workload.rate to see when service was back");
    }
    if (deadline < undisturbed && isThinlyObserved(impact, deadline)) {
      return Optional.of(
          "operations were still waiting at the time limit, and too few others show that service was back; raise workload.rate");
    }
    return unobserved(impact, limit, levels);
  }

  /** At a low rate, a few successes can end the dip of a fault that spares some operations. */
  private boolean isThinlyObserved(FaultImpact impact, long deadline) {
    long start = impact.fault().from();
    return impact.recover().kind() == TimeTo.Kind.MEASURED
        && deadline < impact.fault().spent()
        && levels.succeeded(start + impact.recover().nanos(), deadline) < Significance.CONCLUSIVE
        && levels.hasLateOperationAt(start, deadline);
  }

  /** Returns why no operation shows whether service came back in time, if none does. */
  static Optional<String> unobserved(FaultImpact impact, long limit, ServiceLevels levels) {
    boolean isIdle = isIdleAfterLimit(impact, limit, levels);
    if (isIdle && levels.isIdle(impact.fault().from() + limit, levels.faults().until())) {
      return Optional.of("service was not back when the load ended, before the time limit");
    }
    return isIdle || impact.recoveryRange(levels).filter(range -> range.contains(limit)).isPresent()
        ? Optional.of(
            "no operation was sent around the time limit; a steady and higher workload.rate would show when service was back")
        : Optional.empty();
  }

  /** Returns whether a dip lasts beyond the limit only because no operation followed. */
  private static boolean isIdleAfterLimit(FaultImpact impact, long limit, ServiceLevels levels) {
    return impact.recover().stayedOut()
        && impact.recover().nanos() > limit
        && levels.isIdle(impact.fault().from() + limit, impact.until());
  }

  /** Returns the first reason to doubt that each fault that needed it was detected in time. */
  Optional<String> ofDetection() {
    return partlySuspected().or(this::suspectedLate).or(this::unnoticedHarm);
  }

  /** A pass assumes that service recovered in time from the faults that went unnoticed. */
  private Optional<String> unnoticedHarm() {
    return ofRecovery(impact -> impact.detect().stayedOut() && impact.detect().nanos() > limit)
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
