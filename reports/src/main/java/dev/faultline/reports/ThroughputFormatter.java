package dev.faultline.reports;

import dev.faultline.metrics.ThroughputFall;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the successes per second after the warm-up, and their fall in a closed loop. */
public final class ThroughputFormatter {
  private ThroughputFormatter() {}

  /** Returns items for the row of operations; none if too few succeeded. */
  public static List<String> of(RunResult result) {
    return overall(result).stream()
        .flatMap(rate -> Stream.concat(Stream.of(rate), largestFall(result).stream()))
        .toList();
  }

  /** Returns the throughput of the whole run, unless too few operations succeeded. */
  public static Optional<String> overall(RunResult result) {
    if (result.endedInWarmUp()
        || result.availability().succeeded() < ThroughputFall.MIN_SUCCESSES) {
      return Optional.empty();
    }
    ServiceLevels levels = result.traffic().serviceLevels();
    PhaseFigures measured =
        PhaseFigures.of(levels, Optional.empty(), levels.measuredFrom(), result.measured());
    return Optional.of("throughput " + ThroughputFall.rate(measured.throughput()));
  }

  private static Optional<String> largestFall(RunResult result) {
    return result.impacts().stream()
        .flatMap(impact -> ThroughputFall.of(impact, result.ending()).stream())
        .max(Comparator.comparingDouble(ThroughputFall::severity))
        .map(fall -> fall.withFault(result.ending()));
  }
}
