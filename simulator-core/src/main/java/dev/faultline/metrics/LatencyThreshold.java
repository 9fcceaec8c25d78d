package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.history.Latencies;
import dev.faultline.values.About;
import java.util.List;
import java.util.Locale;

/**
 * A quantile of the latency of the operations that were due in the fault phase and succeeded.
 * Undecided when none succeeded.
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
        case P50 -> latency.percentile(50);
        case P90 -> latency.percentile(90);
        case P95 -> latency.percentile(95);
        case P99 -> latency.percentile(99);
        case MAX -> latency.max();
        case MEAN -> latency.mean();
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
    Latencies latency = Traffic.of(ending).latencies();
    if (latency.count() == 0) {
      return Measured.nothing("no operation succeeded" + Measured.afterWarmUp(ending));
    }
    long nanos = quantile.of(latency);
    String measured =
        quantile.key() + " of " + latency.count() + " operations is " + Measured.time(nanos);
    return Measured.judgement(
        name(),
        threshold.admits((double) nanos),
        latency.count(),
        Measured.with(measured, List.of(Measured.clientsBusy(ending))),
        threshold.toString(),
        ending);
  }
}
