package dev.faultline.cli.terminal;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.LatencyRise;
import dev.faultline.metrics.FaultPhases.Phase;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the latency before, during and after the fault that raised it most. */
final class LatencyPhaseFormatter {
  private record Finding(FaultImpact impact, FaultPhases phases, LatencyRise rise, boolean lasts) {}

  private LatencyPhaseFormatter() {}

  /** Returns a sentence, unless none of these faults raised the latency. */
  static Optional<String> of(List<FaultImpact> impacts, RunResult result) {
    return impacts.stream()
        .flatMap(impact -> finding(impact, new FaultPhases(impact, result.ending())).stream())
        .max(
            Comparator.comparing(Finding::lasts)
                .thenComparingLong(each -> each.rise().nanos() - each.rise().withoutFaults()))
        .map(LatencyPhaseFormatter::inWords);
  }

  private static Optional<Finding> finding(FaultImpact impact, FaultPhases phases) {
    return phases
        .lastingRise()
        .map(rise -> new Finding(impact, phases, rise, true))
        .or(() -> phases.riseDuring().map(rise -> new Finding(impact, phases, rise, false)));
  }

  private static String inWords(Finding found) {
    int percent = found.rise().percent();
    String byPhase =
        Stream.of(Phase.values())
            .flatMap(phase ->
                found.phases().of(phase).flatMap(figures -> figures.percentile(percent)).stream()
                    .map(nanos -> NumberFormats.duration(nanos) + " " + phase.key()))
            .collect(Collectors.joining(", "));
    return "p"
        + percent
        + " "
        + byPhase
        + " the fault at "
        + NumberFormats.since(found.impact().fault().from())
        + (found.impact().outages().isEmpty() ? "" : ", apart from its outage")
        + (found.lasts()
            ? "; " + ServiceLevelFormatter.didNotReturn(found.rise())
            : found
                .phases()
                .settledAt(percent)
                .map(nanos -> "; it then returned to " + NumberFormats.duration(nanos))
                .orElse(""));
  }
}
