package dev.faultline.family.services.output;

import dev.faultline.check.Violation;
import dev.faultline.execution.CompletedRun;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.RunSummaryPlugin;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.protocols.services.BadShareEvaluated;
import dev.faultline.protocols.services.BurnRateEvaluated;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.metrics.PagingReport;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.work.Period;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows that the summary has only for a system of services. */
public final class ServicesSummary implements RunSummaryPlugin {

  @Override
  public void write(Position position, Rows rows, CompletedRun run, TerminalStyle ink) {
    RunResult result = run.result();
    Optional<CallGraphFigures> figures = CallGraphFigures.of(result.readings());
    if (figures.isEmpty()) {
      return;
    }
    KubernetesEventPrinter cluster = new KubernetesEventPrinter(rows, figures.get().cluster());
    switch (position) {
      case AFTER_PROBLEMS -> cluster.incomplete();
      case BEFORE_OPERATIONS -> period(rows, result);
      case AFTER_FAULTS -> {
        cluster.pods(result);
        cluster.events();
      }
      case AFTER_IMPACT -> {
        burnRates(rows, result, figures.get().alerts().orElse(List.of()));
        PagingReport.of(result.ending())
            .ifPresent(report -> TimeToPagePrinter.write(rows, report, run.names(), ink));
      }
    }
  }

  @Override
  public void writeEvents(Rows rows, RunResult result) {
    CallGraphFigures.of(result.readings())
        .ifPresent(figures -> new KubernetesEventPrinter(rows, figures.cluster()).events());
  }

  /** A sweep counts lost operations in its percentiles, so its figures differ from the row's. */
  @Override
  public boolean latencyHidesLosses(CompletedRun run) {
    RunResult result = run.result();
    return CallGraphFigures.of(result.readings()).isPresent() && result.availability().share() < 1;
  }

  /** Says how near the burn-rate alerts came to paging, unless they did. */
  private static void burnRates(Rows rows, RunResult result, List<Alert> fired) {
    Stream<String> rates =
        result.measurements().details(BurnRateEvaluated.class).stream()
            .filter(peak -> peak.shareOfThreshold() <= 1 || !hasFired(peak.alert(), fired))
            .map(ServicesSummary::describe);
    Stream<String> shares =
        result.measurements().details(BadShareEvaluated.class).stream()
            .filter(peak -> peak.share() > 0 || result.availability().share() < 1)
            .filter(peak -> !hasFired(peak.alert(), fired))
            .map(ServicesSummary::describe);
    rows.row(
        "burn rate",
        Stream.concat(rates, shares)
            .flatMap(line -> Rows.wrap(line, Rows.VALUE_WIDTH).stream())
            .toList());
  }

  private static boolean hasFired(String name, List<Alert> fired) {
    return fired.stream().anyMatch(alert -> alert.name().equals(name));
  }

  private static String whyNotFired(double shareOfThreshold) {
    return shareOfThreshold > 1 ? ", but only if that lasts for its 'for'" : "";
  }

  private static String describe(BurnRateEvaluated peak) {
    return "peaked at "
        + significant(peak.rate())
        + "; "
        + peak.alert()
        + " pages above "
        + NumberFormats.plain(peak.threshold())
        + whyNotFired(peak.shareOfThreshold());
  }

  private static String describe(BadShareEvaluated peak) {
    return "peaked at "
        + significant(100 * peak.share())
        + " % of the requests that "
        + peak.service()
        + " counted; "
        + peak.alert()
        + " pages above "
        + NumberFormats.plain(100 * peak.threshold())
        + " %"
        + whyNotFired(peak.shareOfThreshold());
  }

  private static String significant(double value) {
    return NumberFormats.grouped(Rounding.significant(3).round(BigDecimal.valueOf(value)));
  }

  /** Says that the figures do not reach a violation that came later. */
  private static void period(Rows rows, RunResult result) {
    Period period = result.readings().period();
    if (result.violations().stream()
        .anyMatch(each -> each.event() != Violation.AT_THE_END && each.time() > period.until())) {
      rows.row(
          "period",
          "the figures and tables below cover only "
              + NumberFormats.stretch(period.from(), period.until())
              + ", not the recovery phase in which the violation occurred");
    }
  }
}
