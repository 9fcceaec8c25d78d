package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.exclusion.LocksService;
import dev.faultline.protocols.exclusion.LocksService.Hold;
import dev.faultline.random.Sampler;
import dev.faultline.simulation.RunSettings;
import java.time.Duration;
import java.util.stream.LongStream;

/** Works out how many holds of a run have too much work for a lease. */
final class LongWorkShare {
  /** The tail of most distributions reaches any length; a smaller share is worth no warning. */
  static final double NOTABLE = 0.001;

  /** The quantiles that are tried are the multiples of one in 2^BITS. */
  private static final int BITS = 12;

  private LongWorkShare() {}

  /** The share of holds whose work takes so long or longer. */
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
    int quantiles = 1 << BITS;
    long count =
        LongStream.range(0, quantiles)
            .filter(i -> work.sample(i << (Long.SIZE - BITS)) >= nanos)
            .count();
    return (double) count / quantiles;
  }
}
