package dev.faultline.reports;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.Phase;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the successes per second after the warm-up, and their fall in a closed loop. */
public final class ThroughputFormatter {
  /** Fewer successes say nothing about a rate. */
  private static final int MIN_SUCCESSES = 20;

  private static final double NOTABLE_FALL = 0.5;

  private record Fall(FaultImpact impact, PhaseFigures before, PhaseFigures during) {
    /** Returns how many operations would have succeeded during the fault at the rate before it. */
    double expected() {
      return before.throughput() * (double) (during.to() - during.from()) / 1e9;
    }

    boolean isNotable() {
      return before.completed() >= MIN_SUCCESSES
          && expected() >= MIN_SUCCESSES
          && (double) during.completed() <= NOTABLE_FALL * expected();
    }

    String inWords() {
      return rate(before.throughput())
          + " before and "
          + rate(during.throughput())
          + " during the fault at "
          + NumberFormats.since(impact.fault().from());
    }
  }

  private ThroughputFormatter() {}

  /** Returns items for the row of operations; none if too few succeeded. */
  public static List<String> of(RunResult result) {
    if (result.endedInWarmUp() || result.availability().succeeded() < MIN_SUCCESSES) {
      return List.of();
    }
    PhaseFigures measured =
        PhaseFigures.of(
            result.traffic().serviceLevels(),
            Optional.empty(),
            result.traffic().serviceLevels().measuredFrom(),
            result.measured());
    return Stream.concat(
            Stream.of("throughput " + rate(measured.throughput())),
            largestFall(result).map(Fall::inWords).stream())
        .toList();
  }

  /** In an open loop, lost and slow operations already show what a fault costs. */
  private static Optional<Fall> largestFall(RunResult result) {
    if (result.readings().ledger().closedLoops() == 0) {
      return Optional.empty();
    }
    return result.impacts().stream()
        .flatMap(impact -> fall(impact, result).stream())
        .filter(Fall::isNotable)
        .max(
            Comparator.comparingDouble(
                fall -> fall.expected() - (double) fall.during().completed()));
  }

  /** A blocked loop may send nothing during a fault, and then has no phase with figures. */
  private static Optional<Fall> fall(FaultImpact impact, RunResult result) {
    long end = Math.min(impact.fault().spent(), result.measured());
    return new FaultPhases(impact, result.ending())
        .of(Phase.BEFORE)
        .filter(before -> before.to() < end)
        .map(before ->
            new Fall(
                impact,
                before,
                PhaseFigures.of(
                    result.traffic().serviceLevels(), Optional.empty(), before.to(), end)));
  }

  private static String rate(double perSecond) {
    return perSecond > 0 && perSecond < 0.1
        ? NumberFormats.rate(perSecond)
        : NumberFormats.significant(perSecond) + "/s";
  }
}
