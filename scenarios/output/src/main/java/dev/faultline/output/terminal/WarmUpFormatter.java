package dev.faultline.output.terminal;

import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.Optional;

/** Describes the warm-up period, which the figures of a run exclude. */
final class WarmUpFormatter {
  private WarmUpFormatter() {}

  /** Returns the warm-up's length and the operations measured after it; empty without one. */
  static Optional<String> of(RunResult result) {
    long nanos = result.readings().period().from();
    if (nanos == 0) {
      return Optional.empty();
    }
    String rest =
        result.endedInWarmUp()
            ? "the run ended before anything was measured"
            : NumberFormats.count(result.availability().due(), "operation") + " measured after it";
    return Optional.of(NumberFormats.duration(nanos) + " · " + rest);
  }
}
