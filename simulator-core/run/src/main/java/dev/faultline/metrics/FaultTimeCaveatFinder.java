package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.FaultObservations;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what a fault's time to detect or recover leaves out, for a gate with a limit on it. */
final class FaultTimeCaveatFinder {
  private static final long MILLISECOND = 1_000_000;

  private final long limit;
  private final Ending ending;
  private final Map<FaultSpan, TimeSinceFault> slowResponses;
  private final Map<FaultSpan, TimeSinceFault> slowOperations;
  private final List<FaultImpact> impacts;
  private final ServiceLevels levels;
  private final NavigableMap<Long, List<FaultObservations.Suspicion>> suspicions;

  FaultTimeCaveatFinder(Threshold limit, Ending ending) {
    this.limit = (long) limit.limit();
    this.ending = ending;
    Optional<FaultImpactAnalysis> analysis = FaultImpactAnalysis.of(ending);
    this.slowResponses = analysis.map(all -> all.recoveryFromSlowdowns(false)).orElse(Map.of());
    this.slowOperations = analysis.map(all -> all.recoveryFromSlowdowns(true)).orElse(Map.of());
    this.impacts = FaultImpactAnalysis.perFault(analysis);
    this.levels = ClientStatistics.of(ending).serviceLevels();
    this.suspicions = DetectionTimes.suspicionsByTime(ending);
  }

  /** Returns whether the system stayed slow beyond the limit, as when retries hide losses. */
  boolean isSlowAfterLimit(FaultImpact impact) {
    return slowdown(impact, slowResponses).isPresent();
  }

  /**
   * Returns the time to recover from slow operations, if it exceeds the limit and that from dips.
   */
  private Optional<Long> slowdown(FaultImpact impact, Map<FaultSpan, TimeSinceFault> recovery) {
    return Optional.of(recovery.getOrDefault(impact.fault(), TimeSinceFault.NO_DIP).nanos())
        .filter(nanos -> nanos > Math.max(limit, impact.recover().nanos()));
  }

  /** Returns why the run cannot show that service recovered in time from the selected faults. */
  Optional<String> missingEvidence(Predicate<FaultImpact> which) {
    return first(
        which,
        impact ->
            staysSlow(impact)
                .or(() -> belowObjective(impact))
                .or(() -> unobserved(impact, limit, levels)));
  }

  /** Returns that too few operations show the recovery from one of the selected faults. */
  Optional<String> tooFewOperations(Predicate<FaultImpact> which) {
    return first(which, this::tooFewOperations);
  }

  private Optional<String> first(
      Predicate<FaultImpact> which, Function<FaultImpact, Optional<String>> reason) {
    return impacts.stream()
        .filter(which)
        .flatMap(impact ->
            reason.apply(impact).map(why -> "after " + impact.describe() + ", " + why).stream())
        .findFirst();
  }

  private Optional<String> staysSlow(FaultImpact impact) {
    return slowdown(impact, slowOperations)
        .filter(nanos -> hasLastingSlowdown(impact))
        .map(nanos ->
            "operations took over "
                + ThresholdResultBuilder.time(levels.objective().nanos())
                + " for "
                + ThresholdResultBuilder.time(nanos - nanos % MILLISECOND)
                + "; state slo.latency to decide whether that counts");
  }

  /** Operations are slow in clusters, so a few of them, or a brief burst, can be due to chance. */
  private boolean hasLastingSlowdown(FaultImpact impact) {
    long start = impact.fault().from();
    long deadline = start + Math.max(limit, impact.recover().nanos());
    return levels.dipsAndSlowdowns(Optional.empty(), true).stream()
        .filter(dip -> dip.to() > deadline)
        .filter(dip ->
            dip.to() - dip.from() >= Dip.BRIEF
                || !levels.objective().isMissedBy(dip.from() - start))
        .anyMatch(dip ->
            levels.isClosedLoop() || levels.slow(dip.from(), dip.to()) >= Significance.CONCLUSIVE);
  }

  /** A stall that the latency objective allows is no dip, even if it outlasts the limit. */
  private Optional<String> belowObjective(FaultImpact impact) {
    return !levels.objective().isMissedBy(limit + 1)
            && levels.hasSuccessSlowerThan(limit, impact.fault().from(), impact.until())
        ? Optional.of(
            "operations took longer than the limit, and a stall of less than "
                + ThresholdResultBuilder.time(levels.objective().nanos())
                + " is not measured; set slo.latency to at most the limit")
        : Optional.empty();
  }

  private Optional<String> tooFewOperations(FaultImpact impact) {
    long deadline = impact.fault().from() + limit;
    // The next fault also holds up the operations that are in progress when it begins.
    long next = levels.faults().startAfter(impact.fault().from());
    long undisturbed = next == ending.duration() ? next : next - levels.objective().nanos();
    long served = levels.firstSuccessFrom(impact.fault().from()).orElse(Long.MAX_VALUE);
    boolean isUnserved = served > deadline && deadline < impact.until();
    return deadline < undisturbed && (isUnserved || isThinlyObserved(impact, deadline))
        ? Optional.of(
            "too few operations show that service was back at the time limit; raise workload.rate")
        : Optional.empty();
  }

  /** At a low rate, a few successes can end the dip of a fault that spares some operations. */
  private boolean isThinlyObserved(FaultImpact impact, long deadline) {
    long start = impact.fault().from();
    return impact.recover().kind() == TimeSinceFault.Kind.MEASURED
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

  /**
   * Returns the waits for the nodes of a fault that were suspected late or never, while service
   * stayed degraded. The fault's own time to detect misses them, whereas an entry for each node
   * would not.
   */
  List<Wait> nodesNotSuspectedInTime() {
    return impacts.stream()
        .filter(impact -> affected(impact).size() > 1 && impact.detect().measured().isPresent())
        .filter(impact -> impact.recover().nanos() > limit || isSlowAfterLimit(impact))
        .flatMap(
            impact -> affected(impact).stream().flatMap(node -> lateWait(impact, node).stream()))
        .toList();
  }

  private Optional<Wait> lateWait(FaultImpact impact, NodeId node) {
    long start = impact.fault().from();
    Optional<TimeSinceFault> time =
        suspicions(impact)
            .filter(each -> each.suspect().equals(node))
            .findFirst()
            .map(each -> TimeSinceFault.took(each.time() - start));
    // On a faulty link, it suffices that the node suspects the other end.
    if (time.isEmpty()
        && suspicions(impact).noneMatch(each -> each.node().equals(node))
        && (dipsToItsEnd(impact) || isSlowAfterLimit(impact))) {
      time = Optional.of(new TimeSinceFault(TimeSinceFault.Kind.UNNOTICED, impact.until() - start));
    }
    return time.filter(late -> late.nanos() > limit)
        .map(
            late -> new Wait(() -> node + ", hit by " + impact.describe(), late, Optional.empty()));
  }

  private static List<NodeId> affected(FaultImpact impact) {
    return impact.fault().affected().nodes();
  }

  /** A dip that ends well before its fault shows that the suspicions so far sufficed. */
  private boolean dipsToItsEnd(FaultImpact impact) {
    long lasted = Math.min(impact.fault().to(), impact.until()) - impact.fault().from();
    return impact.recover().nanos() > Math.max(limit, lasted - lasted / 4);
  }

  private Stream<FaultObservations.Suspicion> suspicions(FaultImpact impact) {
    return suspicions.subMap(impact.fault().from(), true, impact.until(), true).values().stream()
        .flatMap(List::stream)
        .filter(each -> impact.fault().affected().explains(each.node(), each.suspect()));
  }
}
