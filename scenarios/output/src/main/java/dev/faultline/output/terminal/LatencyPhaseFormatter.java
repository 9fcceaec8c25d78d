package dev.faultline.output.terminal;

import static dev.faultline.metrics.FaultPhases.MIN_SAMPLE;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.LatencyRise;
import dev.faultline.metrics.FaultPhases.Phase;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the latency before, during and after the fault that raised it most. */
final class LatencyPhaseFormatter {
  private static final double NOTABLE_RISE = 2;
  private static final double SMALL_RISE = 1.2;
  private static final long MILLISECOND = 1_000_000;

  /** A rise for all clients, or only for those of one region. */
  private record Finding(
      FaultImpact impact,
      FaultPhases phases,
      LatencyRise rise,
      boolean persists,
      Optional<String> region) {
    long increase() {
      return rise.nanos() - rise.normal();
    }

    Optional<PhaseFigures> figures(Phase phase) {
      return region.isPresent() ? phases.of(phase, region.get()) : phases.of(phase);
    }

    /** A harmless fault has the rise of any fault that it overlaps. */
    boolean isExplainedBy(Finding other) {
      return !impact.fault().equals(other.impact.fault())
          && impact.fault().overlaps(other.impact.fault())
          && other.phases.severityOfRise() > phases.severityOfRise();
    }
  }

  private final ServiceLevels levels;

  private LatencyPhaseFormatter(RunResult result) {
    this.levels = result.traffic().serviceLevels();
  }

  /** Returns a sentence, unless none of these faults raised the latency. */
  static Optional<String> of(List<FaultImpact> impacts, RunResult result) {
    LatencyPhaseFormatter formatter = new LatencyPhaseFormatter(result);
    List<Finding> findings =
        impacts.stream()
            .flatMap(impact ->
                formatter.finding(impact, new FaultPhases(impact, result.ending())).stream())
            .toList();
    return findings.stream()
        .filter(each -> each.persists() || findings.stream().noneMatch(each::isExplainedBy))
        .max(
            Comparator.comparing(Finding::persists)
                .thenComparing(
                    found -> FaultImpactAnalysis.slow(found.impact(), result.ending()) > 0)
                .thenComparingLong(Finding::increase))
        .map(formatter::describe);
  }

  /** Returns a clause for the line of one fault, unless the latency rose only with an outage. */
  static Optional<String> briefly(FaultImpact impact, RunResult result) {
    return new LatencyPhaseFormatter(result)
        .finding(impact, new FaultPhases(impact, result.ending()))
        .filter(found -> found.persists() || impact.outages().isEmpty())
        .map(found ->
            "p"
                + found.rise().percent()
                + found.region().map(" in "::concat).orElse("")
                + (found.persists() ? " stayed at " : " was ")
                + NumberFormats.duration(found.rise().nanos())
                + " instead of "
                + NumberFormats.duration(found.rise().normal()));
  }

  private Optional<Finding> finding(FaultImpact impact, FaultPhases phases) {
    Optional<LatencyRise> lasting = phases.lastingRise();
    Optional<Finding> overall =
        lasting
            .or(phases::riseDuring)
            .map(rise -> new Finding(impact, phases, rise, lasting.isPresent(), Optional.empty()));
    if (lasting.isPresent()) {
      return overall;
    }
    long least = overall.map(Finding::increase).orElse(0L) / 2;
    return ofOneRegion(impact, phases)
        .filter(region -> region.increase() >= least)
        .or(() -> overall);
  }

  /** Finds the only region whose median doubled. A more distant one can hide that in the total. */
  private Optional<Finding> ofOneRegion(FaultImpact impact, FaultPhases phases) {
    List<Finding> all =
        levels.clientRegions().stream()
            .flatMap(region ->
                riseOfMedian(phases, region)
                    .map(rise -> new Finding(impact, phases, rise, false, Optional.of(region)))
                    .stream())
            .toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }

  private Optional<LatencyRise> riseOfMedian(FaultPhases phases, String region) {
    Optional<Long> median = median(phases.of(Phase.DURING, region));
    if (!isHigher(median, median(phases.of(Phase.BEFORE, region)), NOTABLE_RISE)) {
      return Optional.empty();
    }
    Optional<Long> usual =
        Optional.of(phases.normalDuring(region))
            .filter(normal -> normal.count() >= MIN_SAMPLE)
            .map(normal -> normal.percentile(50));
    return isHigher(median, usual, NOTABLE_RISE)
        ? Optional.of(new LatencyRise(50, median.orElseThrow(), usual.orElseThrow()))
        : Optional.empty();
  }

  private static Optional<Long> median(Optional<PhaseFigures> figures) {
    return figures
        .filter(some -> some.latencies().count() >= MIN_SAMPLE)
        .flatMap(some -> some.percentile(50));
  }

  private static boolean isHigher(Optional<Long> nanos, Optional<Long> usual, double factor) {
    return nanos.isPresent()
        && usual.isPresent()
        && (double) nanos.get() >= factor * (double) usual.get()
        && nanos.get() - usual.get() >= MILLISECOND;
  }

  /** Names the regions in which a percentile of all clients rose, unless it rose in all. */
  private String affectedRegions(Finding found) {
    Phase phase = found.persists() ? Phase.AFTER : Phase.DURING;
    BiFunction<Phase, String, Optional<Long>> percentile =
        (when, region) ->
            found
                .phases()
                .of(when, region)
                .filter(some -> some.latencies().count() >= MIN_SAMPLE)
                .flatMap(some -> some.percentile(found.rise().percent()));
    List<String> regions =
        levels.clientRegions().stream()
            .filter(region ->
                isHigher(
                    percentile.apply(phase, region),
                    percentile.apply(Phase.BEFORE, region),
                    SMALL_RISE))
            .toList();
    return regions.isEmpty() || regions.size() == levels.clientRegions().size()
        ? ""
        : "; it rose for clients in " + String.join(", ", regions);
  }

  private String describe(Finding found) {
    int percent = found.rise().percent();
    String byPhase =
        Stream.of(Phase.values())
            .flatMap(phase ->
                found.figures(phase).flatMap(figures -> figures.percentile(percent)).stream()
                    .map(nanos -> NumberFormats.duration(nanos) + " " + phase.key()))
            .collect(Collectors.joining(", "));
    return "p"
        + percent
        + found.region().map(region -> " for clients in " + region + ":").orElse("")
        + " "
        + byPhase
        + " "
        + found.phases().describeFaults()
        + (found.impact().outages().isEmpty() ? "" : ", apart from its outage")
        + (found.region().isPresent()
            ? ""
            : affectedRegions(found) + outcome(found) + medianToo(found));
  }

  /** A rise of the tail alone does not show that most operations were slower. */
  private static String medianToo(Finding found) {
    Optional<Long> before = median(found.figures(Phase.BEFORE));
    Optional<Long> raised = median(found.figures(found.persists() ? Phase.AFTER : Phase.DURING));
    return found.rise().percent() > 50 && isHigher(raised, before, SMALL_RISE)
        ? "; p50 rose from "
            + NumberFormats.duration(before.orElseThrow())
            + " to "
            + NumberFormats.duration(raised.orElseThrow())
        : "";
  }

  private static String outcome(Finding found) {
    return found.persists()
        ? "; " + ServiceLevelFormatter.didNotReturn(found.rise())
        : found
            .phases()
            .settledAt(found.rise().percent())
            .map(nanos -> "; it then returned to " + NumberFormats.duration(nanos))
            .orElse("");
  }
}
