package dev.faultline.reports.problems;

import static dev.faultline.figures.ProblemThresholds.BRIEF_NANOS;
import static dev.faultline.figures.ProblemThresholds.NOTABLE_SHARE;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.figures.SuggestedThreshold;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.ErrorBudgetThreshold;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeTo;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds losses and outages that go beyond a brief failover. */
record AvailabilityProblemFinder(RunResult result, ThresholdCheckCoverage gates) {
  private static final double MOST = 0.5;

  /** Fewer losses say nothing about a rate, unless they are most operations. */
  private static final int MIN_LOST = 10;

  private static final String TIME_TO_RECOVER = "timeToRecover";

  Stream<UncheckedProblem> all() {
    if (result.endedInWarmUp() || gates.has(ThresholdCheckCoverage.AVAILABILITY)) {
      return Stream.empty();
    }
    Optional<UncheckedProblem> losses = losses();
    if (gates.has(TIME_TO_RECOVER)) {
      return losses.stream();
    }
    List<FaultImpact> impacts = result.impacts();
    MeasuredOutages outages = MeasuredOutages.of(levels(), warmUp());
    Optional<OutageGroup> partial = worstIfLong(outages.partial());
    // A partial outage that lasts until the end says more exactly what did not recover.
    boolean endsInPartialOutage =
        partial.filter(group -> !isOver(group)).isPresent()
            && outages.total().stream().allMatch(SubjectOutage::isOver);
    Optional<UncheckedProblem> recovery =
        neverRecovered(endsInPartialOutage ? List.of() : impacts)
            .or(() -> losses.isEmpty() ? longOutage(impacts) : Optional.empty())
            .or(() -> worstIfLong(outages.total()).map(total -> outage(total, impacts)));
    boolean suggestsGate = recovery.flatMap(UncheckedProblem::gate).isPresent();
    return Stream.of(
            losses,
            recovery,
            partial.map(group -> outage(group, suggestsGate ? List.of() : impacts)))
        .flatMap(Optional::stream);
  }

  /** Finds a fault that uses more than the whole error budget; only its own gate covers that. */
  Optional<UncheckedProblem> exhaustedBudget() {
    if (gates.has(ErrorBudgetThreshold.KEY)) {
      return Optional.empty();
    }
    return ErrorBudget.of(result.ending())
        .flatMap(budget ->
            budget
                .worst()
                .filter(worst -> worst.share() > 1)
                .map(worst ->
                    new UncheckedProblem(
                        ErrorBudgetThreshold.KEY,
                        "a fault used " + worst.inWords() + " of the error budget",
                        Optional.of("the SLO allows " + budget.inWords()),
                        Optional.of("{ " + ErrorBudgetThreshold.KEY + ": \"< 100%\" }"))));
  }

  private ServiceLevels levels() {
    return result.traffic().serviceLevels();
  }

  private long warmUp() {
    return result.readings().period().from();
  }

  private boolean isClosedLoop() {
    return result.readings().ledger().closedLoops() > 0;
  }

  private long measuredNanos() {
    return result.measured() - warmUp();
  }

  private Optional<UncheckedProblem> losses() {
    Availability availability = result.availability();
    long lost = availability.due() - availability.succeeded();
    double share = 1 - availability.share();
    boolean isNotable =
        share > NOTABLE_SHARE && lost >= MIN_LOST && share * (double) measuredNanos() > BRIEF_NANOS;
    if (!isNotable && share <= MOST) {
      return Optional.empty();
    }
    return Optional.of(
        new UncheckedProblem(
            ThresholdCheckCoverage.AVAILABILITY,
            "availability was " + NumberFormats.percent(availability.share(), Rounding.DOWN),
            Optional.of(
                NumberFormats.count(lost)
                    + " of "
                    + NumberFormats.count(availability.due(), "operation")
                    + " did not succeed"),
            Optional.of("{ availability: { atLeast: 99% } }")));
  }

  private Optional<UncheckedProblem> neverRecovered(List<FaultImpact> impacts) {
    return impacts.stream()
        .filter(impact -> impact.recover().kind() == TimeTo.Kind.NEVER)
        .filter(impact -> impact.recover().nanos() > BRIEF_NANOS)
        .filter(impact -> isClosedLoop() || impact.lost() >= MIN_LOST)
        .max(Comparator.comparingLong(impact -> impact.recover().nanos()))
        .map(impact ->
            slowRecovery(
                impact,
                "service never recovered",
                "it was not back when the load ended, "
                    + Durations.words(Duration.ofNanos(impact.recover().nanos()))
                    + " after "
                    + fault(impact)));
  }

  /** Finds a total outage that the availability hides, because clients waited or sent little. */
  private Optional<UncheckedProblem> longOutage(List<FaultImpact> impacts) {
    return impacts.stream()
        .filter(impact -> isLong(Math.min(totalOutage(impact), impact.recover().nanos())))
        .max(Comparator.comparingLong(this::totalOutage))
        .map(impact ->
            slowRecovery(
                impact,
                "service was down for " + Durations.words(Duration.ofNanos(totalOutage(impact))),
                UncheckedProblem.AFTER + fault(impact)));
  }

  private long totalOutage(FaultImpact impact) {
    return impact.outages().stream()
        .flatMap(span -> levels().outages(span.from(), span.to()).stream())
        .filter(outage -> outage.subject().isAll())
        .mapToLong(SubjectOutage::length)
        .sum();
  }

  /** Suggests a gate if one of these faults was slow to recover from during the outage. */
  private static UncheckedProblem outage(OutageGroup outage, List<FaultImpact> impacts) {
    return impacts.stream()
        .filter(impact -> impact.fault().from() < outage.to() && impact.until() > outage.from())
        .filter(impact -> !impact.outages().isEmpty() && impact.recover().nanos() > 0)
        .max(Comparator.comparingLong(impact -> impact.recover().nanos()))
        .map(impact ->
            slowRecovery(impact, outage.inWords(), UncheckedProblem.AFTER + fault(impact)))
        .orElseGet(() ->
            new UncheckedProblem(
                TIME_TO_RECOVER, outage.inWords(), Optional.empty(), Optional.empty()));
  }

  private Optional<OutageGroup> worstIfLong(List<SubjectOutage> outages) {
    return OutageGroup.of(outages).stream().filter(this::isLong).findFirst();
  }

  private boolean isLong(OutageGroup group) {
    SubjectOutage longest = group.outages().getFirst();
    long nanos = longest.to() - Math.max(warmUp(), longest.from());
    return isOver(group)
        ? ProblemThresholds.isNotable(nanos, measuredNanos())
        : nanos > BRIEF_NANOS;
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
        + impact.fault().kind()
        + " fault at "
        + Durations.words(Duration.ofNanos(impact.fault().from()));
  }

  private static UncheckedProblem slowRecovery(FaultImpact impact, String summary, String cause) {
    String limit =
        SuggestedThreshold.below((double) impact.recover().nanos(), MetricUnit.NANOSECONDS);
    return new UncheckedProblem(
        TIME_TO_RECOVER,
        summary,
        Optional.of(cause),
        Optional.of("{ " + TIME_TO_RECOVER + ": \"" + limit + "\" }"));
  }
}
