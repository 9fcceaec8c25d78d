package dev.faultline.reports.problems;

import static dev.faultline.figures.ProblemThresholds.BRIEF_NANOS;
import static dev.faultline.reports.problems.ThresholdCheckCoverage.TIME_TO_RECOVER;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.figures.SuggestedThreshold;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds outages that go beyond a brief failover, and service that did not recover. */
record OutageProblemFinder(RunResult result, ThresholdCheckCoverage gates) {
  /** A partial outage of this length is reported, however long the run is. */
  private static final long LONG_NANOS = 30_000_000_000L;

  /**
   * Returns the problems that no gate covers.
   *
   * @param reportsLosses whether a low availability is reported too
   */
  Stream<UncheckedProblem> all(boolean reportsLosses) {
    if (result.endedInWarmUp()
        || gates.has(ThresholdCheckCoverage.AVAILABILITY)
        || gates.has(TIME_TO_RECOVER)) {
      return Stream.empty();
    }
    List<FaultImpact> impacts = result.impacts();
    MeasuredOutages outages = MeasuredOutages.of(levels());
    Optional<OutageGroup> partial = worst(outages.partial(), this::isLongPartial);
    // A partial outage that lasts until the end says more exactly what did not recover.
    boolean endsInPartialOutage =
        partial.filter(group -> !isOver(group)).isPresent()
            && outages.total().stream().allMatch(SubjectOutage::isOver);
    Optional<UncheckedProblem> recovery =
        neverRecovered(endsInPartialOutage ? List.of() : impacts)
            .or(() -> reportsLosses ? Optional.empty() : longOutage(impacts))
            .or(() ->
                worst(outages.total(), this::exceedsFailover).map(total -> outage(total, impacts)));
    boolean suggestsGate = recovery.flatMap(UncheckedProblem::gate).isPresent();
    return Stream.of(
            recovery, partial.map(group -> outage(group, suggestsGate ? List.of() : impacts)))
        .flatMap(Optional::stream);
  }

  private ServiceLevels levels() {
    return result.traffic().serviceLevels();
  }

  private long measuredFrom() {
    return levels().measuredFrom();
  }

  private boolean isClosedLoop() {
    return result.readings().ledger().closedLoops() > 0;
  }

  private long measuredNanos() {
    return result.measured() - measuredFrom();
  }

  private Optional<UncheckedProblem> neverRecovered(List<FaultImpact> impacts) {
    return impacts.stream()
        .filter(impact -> impact.recover().kind() == TimeSinceFault.Kind.NEVER)
        .filter(impact -> impact.recover().nanos() > BRIEF_NANOS)
        .filter(impact -> isClosedLoop() || impact.lost() >= ObjectiveProblemFinder.MIN_BAD)
        .max(Comparator.comparingLong(impact -> impact.recover().nanos()))
        .map(impact ->
            new UncheckedProblem(
                TIME_TO_RECOVER,
                "service never recovered",
                Optional.of(
                    "it was not back when the load ended, "
                        + NumberFormats.duration(impact.recover().nanos())
                        + " after "
                        + fault(impact)),
                gate(impact)));
  }

  /** Finds a total outage that the availability hides, because clients waited or sent little. */
  private Optional<UncheckedProblem> longOutage(List<FaultImpact> impacts) {
    return impacts.stream()
        .filter(impact -> isLong(Math.min(totalOutage(impact), impact.recover().nanos())))
        .max(Comparator.comparingLong(this::totalOutage))
        .map(impact ->
            slowRecovery(
                impact, "service was down for " + NumberFormats.duration(totalOutage(impact))));
  }

  /** Returns the whole length of the total outages to which a fault adds anything. */
  private long totalOutage(FaultImpact impact) {
    return levels().outages().stream()
        .filter(outage -> outage.subject().isAll())
        .filter(outage ->
            impact.outages().stream()
                .anyMatch(own -> own.from() < outage.to() && outage.from() < own.to()))
        .mapToLong(SubjectOutage::length)
        .sum();
  }

  /** Of the faults that had a dip during the outage, names the one nearest to its start. */
  private UncheckedProblem outage(OutageGroup outage, List<FaultImpact> impacts) {
    return impacts.stream()
        .filter(impact -> impact.fault().from() < outage.to() && impact.until() > outage.from())
        .filter(impact -> !impact.outages().isEmpty() && impact.recover().nanos() > 0)
        .min(
            Comparator.comparingLong(
                    (FaultImpact impact) -> Math.abs(impact.fault().from() - outage.from()))
                .thenComparingLong(impact -> -impact.recover().nanos()))
        .map(impact -> slowRecovery(impact, outage.describe()))
        .orElseGet(() ->
            new UncheckedProblem(
                TIME_TO_RECOVER,
                outage.describe(),
                Optional.empty(),
                levels().omitsReruns() ? gate(measuredLength(outage)) : Optional.empty()));
  }

  private static Optional<OutageGroup> worst(
      List<SubjectOutage> outages, Predicate<OutageGroup> isReported) {
    return OutageGroup.of(outages).stream().filter(isReported).findFirst();
  }

  private boolean exceedsFailover(OutageGroup group) {
    return measuredLength(group) > BRIEF_NANOS;
  }

  private boolean isLongPartial(OutageGroup group) {
    long nanos = measuredLength(group);
    return isOver(group)
        ? nanos > LONG_NANOS || ProblemThresholds.isNotable(nanos, measuredNanos())
        : exceedsFailover(group);
  }

  private long measuredLength(OutageGroup group) {
    SubjectOutage longest = group.outages().getFirst();
    return longest.to() - Math.max(measuredFrom(), longest.from());
  }

  private static boolean isOver(OutageGroup group) {
    return group.outages().stream().allMatch(SubjectOutage::isOver);
  }

  private boolean isLong(long nanos) {
    return isClosedLoop()
        ? ProblemThresholds.isNotable(nanos, measuredNanos())
        : ProblemThresholds.isMost(nanos, measuredNanos());
  }

  private static String fault(FaultImpact impact) {
    return "the "
        + impact.fault().kind().word()
        + " fault at "
        + Durations.words(Duration.ofNanos(impact.fault().from()));
  }

  private static UncheckedProblem slowRecovery(FaultImpact impact, String summary) {
    return new UncheckedProblem(
        TIME_TO_RECOVER, summary, Optional.empty(), Optional.of(fault(impact)), gate(impact));
  }

  private static Optional<String> gate(FaultImpact impact) {
    return gate(impact.recover().nanos());
  }

  private static Optional<String> gate(long nanos) {
    String limit = SuggestedThreshold.below((double) nanos, MetricUnit.NANOSECONDS);
    return Optional.of("{ " + TIME_TO_RECOVER + ": \"" + limit + "\" }");
  }
}
