package dev.faultline.family.services.output;

import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.check.Violation;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.RunSummaryPlugin;
import dev.faultline.execution.CompletedRun;
import dev.faultline.protocols.services.BurnRateEvaluated;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.work.Period;
import java.math.BigDecimal;
import java.util.Optional;

/** The rows that the summary has only for a system of services. */
public final class ServicesSummary implements RunSummaryPlugin {

  @Override
  public void write(Position position, Rows rows, CompletedRun run, Ink ink) {
    RunResult result = run.result();
    Optional<CallGraphFigures> figures = result.readings().callGraph();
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
        result
            .measurements()
            .details(BurnRateEvaluated.class)
            .ifPresent(peak -> burnRate(rows, peak));
        result
            .paging()
            .ifPresent(report -> TimeToPagePrinter.write(rows, report, run.names(), ink));
      }
    }
  }

  @Override
  public void writeEvents(Rows rows, RunResult result) {
    result
        .readings()
        .callGraph()
        .ifPresent(figures -> new KubernetesEventPrinter(rows, figures.cluster()).events());
  }

  /** A sweep counts lost operations in its percentiles, so its figures differ from the row's. */
  @Override
  public boolean latencyHidesLosses(CompletedRun run) {
    RunResult result = run.result();
    return result.readings().callGraph().isPresent() && result.availability().share() < 1;
  }

  /** Says how near a burn-rate alert came to paging, unless one did. */
  private static void burnRate(Rows rows, BurnRateEvaluated peak) {
    if (peak.shareOfThreshold() <= 1) {
      rows.row(
          "burn rate",
          "peaked at "
              + NumberFormats.grouped(
                  Rounding.significant(3).round(BigDecimal.valueOf(peak.rate())))
              + "; "
              + peak.alert()
              + " pages above "
              + NumberFormats.plain(peak.threshold()));
    }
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
