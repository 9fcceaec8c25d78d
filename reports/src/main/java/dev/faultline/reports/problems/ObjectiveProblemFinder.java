package dev.faultline.reports.problems;

import static dev.faultline.figures.ProblemThresholds.BRIEF_NANOS;
import static dev.faultline.figures.ProblemThresholds.NOTABLE_SHARE;

import dev.faultline.history.OperationClass;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.ErrorBudgetThreshold;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds lost and slow operations that go beyond a brief failover, or beyond the scenario's SLO. A
 * short run with faults is expected to miss an SLO that is set for a month. So the SLO is compared
 * with the run without faults, and a fault with the error budget.
 */
final class ObjectiveProblemFinder {
  /** Fewer bad operations say nothing about a rate, unless they are most operations. */
  static final int MIN_BAD = 10;

  private static final double MOST = 0.5;

  /** The share of good operations to suggest if the scenario states none. */
  private static final Share DEFAULT_OBJECTIVE = new Share(0.99);

  private final RunResult result;
  private final ThresholdCheckCoverage gates;
  private final ServiceLevels levels;
  private final Availability availability;
  private final ServiceLevelFormatter texts;
  private final Optional<Share> stated;
  private final Share objective;
  private final Optional<ErrorBudget> budget;

  ObjectiveProblemFinder(RunResult result, ThresholdCheckCoverage gates) {
    this.result = result;
    this.gates = gates;
    this.levels = result.traffic().serviceLevels();
    this.availability = result.availability();
    this.texts = new ServiceLevelFormatter(result);
    this.stated = levels.slo().availability();
    this.objective = stated.orElse(DEFAULT_OBJECTIVE);
    this.budget = ErrorBudget.of(result.ending());
  }

  /** Finds a fault that uses more than the whole error budget; only its own gate covers that. */
  Optional<UncheckedProblem> exhaustedBudget() {
    return budget
        .filter(any -> !gates.has(ErrorBudgetThreshold.KEY))
        .flatMap(ErrorBudget::worst)
        .filter(worst -> worst.share() > 1)
        .map(worst ->
            new UncheckedProblem(
                ErrorBudgetThreshold.KEY,
                "a fault used " + worst.describe() + " of the error budget",
                budget.map(all -> "the SLO allows " + all.describe()),
                Optional.of("{ " + ErrorBudgetThreshold.KEY + ": \"< 100%\" }")));
  }

  /** Returns the problems with lost and with slow operations. */
  Stream<UncheckedProblem> missedObjectives() {
    return Stream.concat(losses().stream(), slowOperations().stream());
  }

  Optional<UncheckedProblem> losses() {
    if (result.endedInWarmUp() || gates.has(ThresholdCheckCoverage.AVAILABILITY)) {
      return Optional.empty();
    }
    long lost = availability.due() - availability.succeeded();
    if (!misses(lost, availability.due())
        || !(isNotable(lost) || (stated.isPresent() && missesWithoutFaults(PhaseFigures::lost)))) {
      return Optional.empty();
    }
    return Optional.of(
        new UncheckedProblem(
            ThresholdCheckCoverage.AVAILABILITY,
            "availability was " + texts.availability(),
            Optional.of(
                ofAll(lost)
                    + (areLossesOpen() ? " were still open at the end" : " did not succeed")
                    + worstUsage()),
            Optional.of("{ availability: { atLeast: " + objective + " } }")));
  }

  private boolean areLossesOpen() {
    return levels.failures(levels.measuredFrom(), Long.MAX_VALUE).stream()
        .map(count -> count.reason().type())
        .distinct()
        .toList()
        .equals(List.of(OperationClass.OPEN_AT_END));
  }

  private Optional<UncheckedProblem> slowOperations() {
    Optional<Duration> limit = levels.slo().latency();
    if (limit.isEmpty()
        || result.endedInWarmUp()
        || gates.has(ErrorBudgetThreshold.KEY)
        || gates.boundsLatency()) {
      return Optional.empty();
    }
    long slow = texts.slow();
    if (!misses(slow, availability.due())
        || !(isNotable(slow) || missesWithoutFaults(PhaseFigures::slow))) {
      return Optional.empty();
    }
    double share = (double) slow / (double) availability.due();
    String quantile = violatedQuantile(share);
    return Optional.of(
        new UncheckedProblem(
            "latency." + quantile,
            NumberFormats.percent(share, Rounding.significant(3))
                + " of operations missed the latency SLO of "
                + Durations.words(limit.get()),
            Optional.of(ofAll(slow) + " were slow" + worstUsage()),
            Optional.of(
                "{ latency: { "
                    + quantile
                    + ": \"<= "
                    + Durations.format(limit.get())
                    + "\" } }")));
  }

  /** Returns the quantile nearest to the objective that this share of slow operations violates. */
  private String violatedQuantile(double slowShare) {
    double lowest = Math.min(objective.value(), DEFAULT_OBJECTIVE.value());
    return IntStream.of(50, 90, 95, 99)
        .filter(percent -> percent / 100.0 >= lowest && slowShare > (100 - percent) / 100.0)
        .mapToObj(percent -> "p" + percent)
        .findFirst()
        .orElseGet(LatencyThreshold.Quantile.MAX::key);
  }

  private String worstUsage() {
    return budget
        .flatMap(ErrorBudget::worst)
        .filter(worst -> worst.operations() > 0)
        .map(worst -> ", and a fault used " + worst.describe() + " of the error budget")
        .orElse("");
  }

  private String ofAll(long bad) {
    return NumberFormats.count(bad) + " of " + NumberFormats.count(availability.due(), "operation");
  }

  private boolean misses(long bad, long all) {
    return bad > 0 && (double) (all - bad) / (double) all < objective.value();
  }

  private boolean isNotable(long bad) {
    double share = (double) bad / (double) availability.due();
    double nanos = share * (double) (result.measured() - measuredFrom());
    return share > MOST || (share > NOTABLE_SHARE && bad >= MIN_BAD && nanos > BRIEF_NANOS);
  }

  /** Leaves out the start-up, which does not recur. */
  private boolean missesWithoutFaults(ToLongFunction<PhaseFigures> bad) {
    ServiceLevels baseline = levels.baseline();
    long from = Math.max(measuredFrom(), baseline.firstSuccessFrom(0).orElse(0L));
    long to = baseline.faults().first();
    if (from >= to) {
      return false;
    }
    PhaseFigures usual = PhaseFigures.of(baseline, Optional.empty(), from, to);
    return misses(bad.applyAsLong(usual), usual.succeeded() + usual.lost());
  }

  private long measuredFrom() {
    return levels.measuredFrom();
  }
}
