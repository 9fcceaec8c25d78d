package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.Latencies;
import dev.faultline.history.OperationStats;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.history.RunMeasurements;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.About;
import dev.faultline.values.NumberFormats;
import java.util.Locale;
import java.util.Optional;

/**
 * A gate on a latency quantile of the fault phase's operations. An unanswered operation counts with
 * the time that it waited, so that dropping slow requests does not help. The gate is undecided if
 * the verdict depends on the unanswered ones.
 *
 * @param quantile the quantile to check
 * @param threshold the limit, a duration
 */
@About("A limit on a latency quantile or on the mean latency.")
public record LatencyThreshold(Quantile quantile, Threshold threshold)
    implements Gate, StatedLimit.OfThreshold {
  /** The latency statistics that can be gated: quantiles and the mean. */
  public enum Quantile {
    P50,
    P90,
    P95,
    P99,
    MAX,
    MEAN;

    /** Returns the name used in scenarios, such as {@code p99}. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    private int percent() {
      return switch (this) {
        case P50 -> 50;
        case P90 -> 90;
        case P95 -> 95;
        case P99, MEAN -> 99;
        case MAX -> 100;
      };
    }
  }

  public LatencyThreshold {
    threshold.require(Threshold.Unit.DURATION);
  }

  @Override
  public String name() {
    return "latency." + quantile.key();
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Optional<String> assumption(Ending ending) {
    return ThresholdResultBuilder.unstarted(
        ending, quantile == Quantile.MEAN ? "with the time waited" : "as missing the limit");
  }

  @Override
  public boolean countsUnstarted() {
    return threshold.admits(0);
  }

  @Override
  public Judgement judge(Ending ending) {
    OperationStats stats = ClientStatistics.of(ending).measured();
    CoordinatedOmission omitted = CoordinatedOmission.of(ending);
    return ThresholdResultBuilder.undecidedIf(
        read(stats, ending.readings())
            .map(reading -> reading.judgement(name(), threshold.toString(), ending))
            .orElseGet(() ->
                ThresholdResultBuilder.undecided(
                    "no operation succeeded" + ThresholdResultBuilder.afterWarmUp(ending))),
        () ->
            missingEvidence(stats, omitted.measured(), omitted)
                .or(() -> MissingEvidence.faultAmidRefusals(ending)));
  }

  @Override
  public Optional<String> describeFigure(Ending ending) {
    return read(ClientStatistics.of(ending).measured(), ending.readings())
        .filter(reading -> !reading.isLowerBound())
        .map(reading ->
            quantile.key() + " latency " + NumberFormats.duration((long) reading.figure()));
  }

  @Override
  public Optional<String> warning(Ending ending) {
    return sample()
        .shortfall(
            withUnanswered(ClientStatistics.of(ending).measured()).count(), "operations", ending);
  }

  /** What was not observed can only be slow, so it cannot miss a lower limit. */
  private Optional<String> missingEvidence(
      OperationStats stats, Span span, CoordinatedOmission omitted) {
    if (!threshold.admits(0)) {
      return Optional.empty();
    }
    Latencies all = withUnanswered(stats);
    return omitted
        .ofLosses(tolerated(), span)
        .or(() ->
            isMissedByOmitted(all, span, omitted)
                ? Optional.of(
                    "clients spent too much of their time on operations that miss the limit, and "
                        + CoordinatedOmission.ADVICE)
                : Optional.empty())
        .or(() ->
            MissingEvidence.servedOnlyInRecovery(
                omitted.ending(),
                span,
                Optional.empty(),
                waiting -> (double) waiting > tolerated() * (double) all.count()));
  }

  private static Latencies withUnanswered(OperationStats stats) {
    Latencies all = Latencies.exact();
    all.addAll(stats.latencies());
    all.addAll(stats.unanswered());
    return all;
  }

  /** Returns this limit in a form that can be evaluated on any time interval of a run. */
  SloGate gate(RunMeasurements readings, CoordinatedOmission omitted) {
    return new SloGate(
        threshold.toString(),
        sample(),
        entry -> true,
        stats -> read(stats, readings),
        (stats, span) -> missingEvidence(stats, span, omitted));
  }

  /** Returns the share of operations that may exceed the limit: 1 % for p99, and for the mean. */
  double tolerated() {
    return (100 - quantile.percent()) / 100.0;
  }

  private RequiredSampleSize sample() {
    return quantile == Quantile.MEAN
        ? RequiredSampleSize.ANY
        : RequiredSampleSize.tolerating(tolerated());
  }

  /** Evaluates the latency limit on a set of operations; empty if they say nothing about it. */
  private Optional<SloGateMeasurement> read(OperationStats stats, RunMeasurements readings) {
    Latencies all = withUnanswered(stats);
    if (all.count() == 0) {
      return Optional.empty();
    }
    long nanos =
        switch (quantile) {
          case P50, P90, P95, P99 -> percentile(all, quantile.percent());
          case MAX -> all.max();
          case MEAN -> all.mean();
        };
    long unanswered = stats.unanswered().count();
    String words = quantile.key() + " of " + all.count() + " operations is ";
    boolean isLowerBound = unanswered > 0 && upperBound(stats) > (double) nanos;
    words +=
        isLowerBound
            ? "at least " + ThresholdResultBuilder.time(nanos) + " (" + unanswered + " unanswered)"
            : ThresholdResultBuilder.time(nanos);
    boolean holds = threshold.admits((double) nanos);
    Verdict verdict = holds ? Verdict.PASS : Verdict.VIOLATION;
    if (isLowerBound && holds != threshold.admits(upperBound(stats))) {
      verdict = Verdict.UNDECIDED;
    }
    double severity = threshold.admits(0) ? (double) nanos : (double) -nanos;
    return Optional.of(
        new SloGateMeasurement(verdict, all.count(), (double) nanos, severity, words, isLowerBound)
            .withUnstarted(stats, readings));
  }

  /**
   * Returns whether the limit would be missed after correcting for coordinated omission. The
   * correction assumes that operations arrive at a steady rate, and that each is as slow as the
   * operation then in progress (for a mean, that each ends when that operation does). Without a
   * fault or an outage that does not hold, because operations are then slow independently.
   */
  private boolean isMissedByOmitted(Latencies all, Span span, CoordinatedOmission omitted) {
    double loopNanos = (double) omitted.loops() * (double) (span.to() - span.from());
    if (loopNanos <= 0) {
      return false;
    }
    boolean isMissed =
        quantile == Quantile.MEAN
            ? !threshold.admits(all.sum(nanos -> nanos * nanos / 2) / loopNanos)
            : all.sum(nanos -> threshold.admits(nanos) ? 0 : nanos) > tolerated() * loopNanos;
    ServiceLevels levels = omitted.levels();
    return isMissed
        && (levels.faults().first() < span.to()
            || !levels.outages(span.from(), span.to()).isEmpty());
  }

  /**
   * Returns what the latency quantile would be if the unanswered operations never ended. The mean
   * has no such upper bound, so it is trusted (0 is returned) as long as the p99 is finite.
   */
  private double upperBound(OperationStats stats) {
    long answered = stats.latencies().count();
    long rank = Math.ceilDiv((answered + stats.unanswered().count()) * quantile.percent(), 100);
    if (rank > answered) {
      return Double.POSITIVE_INFINITY;
    }
    return quantile == Quantile.MEAN
        ? 0
        : (double) percentile(stats.latencies(), 100.0 * (double) rank / (double) answered);
  }

  /** The histogram rounds up by at most 0.1 %, which matters only at the limit. */
  private long percentile(Latencies latencies, double percent) {
    long rounded = latencies.percentile(percent);
    boolean isAtLimit =
        threshold.limit() <= (double) rounded && threshold.limit() >= 0.999 * (double) rounded;
    return isAtLimit ? latencies.exactPercentile(percent) : rounded;
  }
}
