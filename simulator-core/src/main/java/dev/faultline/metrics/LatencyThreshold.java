package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.Latencies;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Readings;
import dev.faultline.history.Tally.Span;
import dev.faultline.values.About;
import java.util.Locale;
import java.util.Optional;

/**
 * A quantile of the latency of the operations that were due in the fault phase. One that got no
 * answer counts with the time that it waited, or a system would gain by giving up its slowest.
 * Undecided when there is none, when some never started, or when the verdict depends on how much
 * longer the unanswered ones would have taken.
 *
 * @param quantile which one
 * @param threshold what it is held to, a duration
 */
@About("A quantile of the latency, or its mean.")
public record LatencyThreshold(Quantile quantile, Threshold threshold) implements Validation {
  /** The quantiles that a latency can be held to, and the mean. */
  public enum Quantile {
    P50,
    P90,
    P95,
    P99,
    MAX,
    MEAN;

    /** The name in scenarios: {@code p99}. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    private long of(Latencies latency) {
      return switch (this) {
        case P50, P90, P95, P99 -> latency.percentile(percent());
        case MAX -> latency.max();
        case MEAN -> latency.mean();
      };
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
  public Judgement judge(Ending ending) {
    OmittedLoad omitted = OmittedLoad.of(ending);
    return read(Traffic.of(ending).measured(), omitted.measured(), ending.readings())
        .map(reading -> omitted.limit(reading, tolerated()))
        .map(reading -> reading.judgement(name(), threshold.toString(), ending))
        .map(judgement -> GateDoubts.ofLoad(judgement, ending))
        .orElseGet(() -> Measured.nothing("no operation succeeded" + Measured.afterWarmUp(ending)));
  }

  /** The same limit for any part of a run. */
  Gate gate(Readings readings) {
    return new Gate(
        threshold.toString(),
        tolerated(),
        entry -> true,
        (stats, span) -> read(stats, span, readings));
  }

  /** The share of operations that may exceed the limit; for a mean, that of a p99. */
  double tolerated() {
    return (100 - quantile.percent()) / 100.0;
  }

  /** Judges some operations; empty where none has a latency. */
  private Optional<GateReading> read(OperationStats stats, Span span, Readings readings) {
    Latencies all = Latencies.fine();
    all.addAll(stats.latencies());
    all.addAll(stats.unanswered());
    if (all.count() == 0) {
      return Optional.empty();
    }
    long nanos = quantile.of(all);
    long unanswered = stats.unanswered().count();
    String words = quantile.key() + " of " + all.count() + " operations is ";
    boolean isLowerBound = unanswered > 0 && upperBound(stats) > (double) nanos;
    words +=
        isLowerBound
            ? "at least " + Measured.time(nanos) + " (" + unanswered + " unanswered)"
            : Measured.time(nanos);
    boolean holds = threshold.admits((double) nanos);
    Verdict verdict = holds ? Verdict.PASS : Verdict.VIOLATION;
    if (isLowerBound && holds != threshold.admits(upperBound(stats))) {
      verdict = Verdict.UNDECIDED;
    }
    double severity = threshold.admits(0) ? (double) nanos : (double) -nanos;
    GateReading reading =
        new GateReading(verdict, all.count(), (double) nanos, severity, words, isLowerBound)
            .onAppliedLoad(stats, readings);
    double loopNanos =
        (double) readings.ledger().closedLoops() * (double) (span.to() - span.from());
    return Optional.of(
        reading.verdict() == Verdict.PASS && loopNanos > 0 && isMissedByOmitted(all, loopNanos)
            ? reading.undecided(OmittedLoad.WHY)
            : reading);
  }

  /**
   * A closed loop sends few operations while they are slow. Would the limit be missed by operations
   * that are due at a steady rate, and are as slow as the one in progress then? For a mean they end
   * with it.
   *
   * @param loopNanos the time of all loops together
   */
  private boolean isMissedByOmitted(Latencies all, double loopNanos) {
    if (!threshold.admits(0)) {
      return false;
    }
    return quantile == Quantile.MEAN
        ? !threshold.admits(all.sum(nanos -> nanos * nanos / 2) / loopNanos)
        : all.sum(nanos -> threshold.admits(nanos) ? 0 : nanos) > tolerated() * loopNanos;
  }

  /**
   * The quantile if the unanswered operations never ended. A mean has no such bound, so it is
   * trusted as long as the p99 has one.
   */
  private double upperBound(OperationStats stats) {
    long answered = stats.latencies().count();
    long rank = Math.ceilDiv((answered + stats.unanswered().count()) * quantile.percent(), 100);
    if (rank > answered) {
      return Double.POSITIVE_INFINITY;
    }
    return quantile == Quantile.MEAN
        ? 0
        : (double) stats.latencies().percentile(100.0 * (double) rank / (double) answered);
  }
}
