package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.exclusion.LocksService.Hold;
import dev.faultline.random.RandomValues;
import dev.faultline.random.Sampler;
import dev.faultline.simulation.RunSettings;
import java.time.Duration;
import java.util.stream.LongStream;

/** Estimates the fraction of {@code hold} operations whose work does not fit in the lease. */
final class LeaseOverrunEstimator {
  /** The fraction from which to warn; above 0, as most distributions have an unbounded tail. */
  static final double WARNING_THRESHOLD = 0.001;

  /** The number of evenly spaced quantiles at which the distribution is sampled. */
  private static final int QUANTILES = 4096;

  private LeaseOverrunEstimator() {}

  /** Returns the fraction of holds whose work takes at least the given time. */
  static double of(RunSettings run, Duration length) {
    if (!run.operations().isEmpty()) {
      long count =
          run.operations().stream()
              .filter(planned ->
                  planned.operation() instanceof Hold hold && hold.work().compareTo(length) >= 0)
              .count();
      return (double) count / run.operations().size();
    }
    return run.workload()
        .flatMap(load -> load.work().or(new LocksService()::usualWork))
        .map(work -> above(work.sampler(), length.toNanos()))
        .orElse(0.0);
  }

  private static double above(Sampler work, long nanos) {
    long count =
        LongStream.range(0, QUANTILES)
            .filter(i -> work.sample(RandomValues.atQuantile((double) i / QUANTILES)) >= nanos)
            .count();
    return (double) count / QUANTILES;
  }
}
