package dev.faultline.cli.terminal;

import static dev.faultline.cli.terminal.MetricTable.GAP;
import static dev.faultline.cli.terminal.MetricTable.NONE;

import dev.faultline.fault.FaultLabels;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.metrics.TimeTo;
import dev.faultline.metrics.UnexplainedLoss;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.RecoveryRange;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The table of fault impact, with one row per fault, or only the worst if there are many. */
public final class FaultImpactTable {
  private static final int SHOWN = 10;
  private static final long LATE_NANOS = 1_000_000_000;

  private FaultImpactTable() {}

  /** Adds the table, unless no fault has operations or a time to show. */
  static void write(Rows rows, RunResult result, NodeNames nodes, Ink ink) {
    var report = result.impactReport();
    List<FaultImpact> impacts = report.faults();
    boolean measuresOutages = result.traffic().serviceLevels().measuresOutages();
    if (impacts.stream()
        .allMatch(impact ->
            impact.share().isEmpty()
                && impact.recover().equals(TimeTo.UNTOLD)
                && (measuresOutages || impact.detect().measured().isEmpty()))) {
      return;
    }
    List<FaultImpact> shown = worst(impacts);
    String lost = result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS);
    table(shown, lost, result).write(rows, ink, "impact", impact -> nodes.in(name(impact)));
    List<String> notes = new ArrayList<>();
    if (shown.size() < impacts.size()) {
      notes.add("the worst " + SHOWN + " of " + NumberFormats.count(impacts.size()));
    }
    if (shown.stream().anyMatch(FaultImpact::overlaps)) {
      notes.add("* overlaps another fault");
    }
    shown.stream().flatMap(impact -> lateOutage(impact).stream()).distinct().forEach(notes::add);
    List<UnexplainedLoss> unexplained = report.unexplained();
    if (!unexplained.isEmpty()) {
      notes.add(
          NumberFormats.count(unexplained.stream().mapToLong(UnexplainedLoss::lost).sum())
              + " more "
              + lost
              + " from "
              + NumberFormats.since(unexplained.getFirst().from())
              + " on, attributed to no fault");
    }
    if (!notes.isEmpty()) {
      rows.items("", notes);
    }
    LatencyPhaseFormatter.of(shown, result).ifPresent(words -> rows.row("phases", words));
  }

  /** A row has the fault's start, so readers would look for its outage at that time. */
  private static Optional<String> lateOutage(FaultImpact impact) {
    FaultSpan fault = impact.fault();
    return impact.outages().stream()
        .findFirst()
        .filter(first -> first.from() >= Math.max(fault.settled(), fault.from() + LATE_NANOS))
        .map(first ->
            FaultLabels.phrase(fault, NumberFormats::since)
                + " was over when the outage began, at "
                + NumberFormats.since(first.from()));
  }

  private static List<FaultImpact> worst(List<FaultImpact> impacts) {
    List<FaultImpact> worst =
        impacts.stream()
            .sorted(
                Comparator.comparing((FaultImpact impact) -> impact.writesLost().orElse(0L))
                    .thenComparingLong(FaultImpact::lost)
                    .thenComparingLong(impact -> impact.recover().nanos())
                    .reversed())
            .limit(SHOWN)
            .toList();
    return impacts.stream().filter(worst::contains).toList();
  }

  private static MetricTable<FaultImpact> table(
      List<FaultImpact> shown, String lost, RunResult result) {
    ServiceLevels levels = result.traffic().serviceLevels();
    Optional<ErrorBudget> budget = ErrorBudget.of(result.ending());
    return new MetricTable<>(shown)
        .column(
            "served",
            impact ->
                impact
                    .share()
                    .map(fraction -> NumberFormats.percent(fraction, Rounding.DOWN))
                    .orElse(NONE))
        .column(
            "outage",
            impact ->
                impact.outages().isEmpty()
                    ? NONE
                    : OutageExtent.of(impact.outages(), levels).inWords())
        .column("detect", impact -> impact.detect().inWords(NumberFormats::duration))
        .column("recover", impact -> recover(impact, levels))
        .column(
            "slow",
            impact ->
                Optional.of(FaultImpactAnalysis.slow(impact, result.ending()))
                    .filter(slow -> slow > 0)
                    .map(NumberFormats::count)
                    .orElse(NONE))
        .column(lost, impact -> NumberFormats.count(impact.lost()))
        .column(
            "budget",
            impact ->
                budget
                    .flatMap(all -> all.usedBy(impact))
                    .map(ErrorBudget.Usage::inWords)
                    .orElse(NONE))
        .column("twice", impact -> impact.executedTwice().map(NumberFormats::count).orElse(NONE))
        .column(
            "writes lost", impact -> impact.writesLost().map(NumberFormats::count).orElse(NONE));
  }

  private static String recover(FaultImpact impact, ServiceLevels levels) {
    return ServiceLevelFormatter.unknownRecovery(impact, levels)
        .or(() -> impact.recoveryRange(levels).map(RecoveryRange::inWords))
        .orElseGet(() -> impact.recover().inWords(NumberFormats::duration));
  }

  public static String name(FaultImpact impact) {
    return Rows.pad(
            (impact.overlaps() ? "* " : GAP) + NumberFormats.since(impact.fault().from()),
            Rows.NAME)
        + impact.fault().title();
  }
}
