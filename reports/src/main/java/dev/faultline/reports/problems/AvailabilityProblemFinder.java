package dev.faultline.reports.problems;

import static dev.faultline.figures.ProblemThresholds.BRIEF_NANOS;
import static dev.faultline.figures.ProblemThresholds.NOTABLE_SHARE;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.figures.SuggestedThreshold;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeTo;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds losses of operations that go beyond a brief failover. */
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
    List<FaultImpact> impacts = gates.has(TIME_TO_RECOVER) ? List.of() : result.impacts();
    Optional<UncheckedProblem> recovery =
        neverRecovered(impacts).or(() -> losses.isEmpty() ? longOutage(impacts) : Optional.empty());
    return Stream.concat(losses.stream(), recovery.stream());
  }

  private boolean isClosedLoop() {
    return result.readings().ledger().closedLoops() > 0;
  }

  private long measuredNanos() {
    return result.measured() - result.readings().period().from();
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

  /** Finds an outage that the availability hides, because clients waited or sent little. */
  private Optional<UncheckedProblem> longOutage(List<FaultImpact> impacts) {
    return impacts.stream()
        .filter(impact -> isLong(Math.min(impact.outageNanos(), impact.recover().nanos())))
        .max(Comparator.comparingLong(FaultImpact::outageNanos))
        .map(impact ->
            slowRecovery(
                impact,
                "service was down for " + Durations.words(Duration.ofNanos(impact.outageNanos())),
                "the outage followed " + fault(impact)));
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
