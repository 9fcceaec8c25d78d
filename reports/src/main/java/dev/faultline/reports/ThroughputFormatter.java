package dev.faultline.reports;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.ThroughputFall;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the successes per second after the warm-up, and their fall in a closed loop. */
public final class ThroughputFormatter {
  private ThroughputFormatter() {}

  /** Returns items for the row of operations; none if too few succeeded. */
  public static List<String> of(RunResult result) {
    if (result.endedInWarmUp()
        || result.availability().succeeded() < ThroughputFall.MIN_SUCCESSES) {
      return List.of();
    }
    ServiceLevels levels = result.traffic().serviceLevels();
    PhaseFigures measured =
        PhaseFigures.of(levels, Optional.empty(), levels.measuredFrom(), result.measured());
    return Stream.concat(
            Stream.of("throughput " + ThroughputFall.rate(measured.throughput())),
            largestFall(result).stream())
        .toList();
  }

  private static Optional<String> largestFall(RunResult result) {
    record Fall(FaultImpact impact, ThroughputFall figures) {}
    return result.impacts().stream()
        .flatMap(impact ->
            ThroughputFall.of(impact, result.ending()).map(fall -> new Fall(impact, fall)).stream())
        .max(Comparator.comparingDouble(fall -> fall.figures().shortfall()))
        .map(fall ->
            fall.figures().inWords()
                + " during the fault at "
                + NumberFormats.since(fall.impact().fault().from()));
  }
}
