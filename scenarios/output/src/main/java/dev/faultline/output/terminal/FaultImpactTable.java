package dev.faultline.output.terminal;

import static dev.faultline.output.terminal.MetricTable.GAP;
import static dev.faultline.output.terminal.MetricTable.NONE;

import dev.faultline.fault.FaultLabels;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.TimeSinceFault;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The table of fault impact, with one row per fault, or only the worst if there are many. */
public final class FaultImpactTable {
  /** Marks the figures that several faults share. */
  static final String SHARED = "+";

  static final String SHARED_LEGEND = SHARED + " " + ServiceLevelFormatter.SHARED_FIGURES;

  private static final int SHOWN = 10;
  private static final long LATE_NANOS = 1_000_000_000;

  private FaultImpactTable() {}

  /** Adds the table, unless no fault has operations or a time to show. */
  static void write(Rows rows, RunResult result, NodeNames nodes, TerminalStyle ink) {
    List<FaultImpact> impacts = result.impacts();
    boolean measuresOutages = result.traffic().serviceLevels().measuresOutages();
    if (impacts.stream()
        .allMatch(impact ->
            impact.share().isEmpty()
                && impact.recover().equals(TimeSinceFault.UNTOLD)
                && (measuresOutages || impact.detect().measured().isEmpty()))) {
      return;
    }
    List<FaultImpact> shown = worst(impacts, SHOWN, result);
    String lost = result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS);
    Predicate<FaultImpact> isShared =
        impact -> FaultImpactAnalysis.isShared(impact, result.ending());
    table(shown, lost, result)
        .write(
            rows,
            ink,
            "impact",
            impact -> nodes.in(isShared.test(impact) ? name(SHARED + " ", impact) : name(impact)));
    List<String> notes = new ArrayList<>();
    if (shown.size() < impacts.size()) {
      notes.add("the worst " + SHOWN + " of " + NumberFormats.count(impacts.size()));
    }
    if (shown.stream().filter(isShared.negate()).anyMatch(FaultImpact::overlaps)) {
      notes.add("* overlaps another fault");
    }
    if (shown.stream().anyMatch(isShared)) {
      notes.add(SHARED_LEGEND);
    }
    shown.stream()
        .filter(FaultImpactTable::hasLateOutage)
        .map(FaultImpactTable::lateOutage)
        .distinct()
        .forEach(notes::add);
    unexplained(result).ifPresent(notes::add);
    if (!notes.isEmpty()) {
      rows.items("", notes);
    }
    LatencyPhaseFormatter.of(shown, result).ifPresent(words -> rows.row("phases", words));
  }

  /** Describes the losses in dips that no fault is charged with. */
  static Optional<String> unexplained(RunResult result) {
    List<UnexplainedLoss> all = result.impactReport().unexplained();
    return all.stream()
        .findFirst()
        .map(first ->
            NumberFormats.count(all.stream().mapToLong(UnexplainedLoss::lost).sum())
                + " more "
                + result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS)
                + " from "
                + NumberFormats.since(first.from())
                + " on, attributed to no fault");
  }

  /** A row has the fault's start, so readers would look for its outage at that time. */
  static boolean hasLateOutage(FaultImpact impact) {
    FaultSpan fault = impact.fault();
    return !impact.outages().isEmpty()
        && impact.outages().getFirst().from()
            >= Math.max(fault.settled(), fault.from() + LATE_NANOS);
  }

  private static String lateOutage(FaultImpact impact) {
    return FaultLabels.phrase(impact.fault(), NumberFormats::since)
        + " was over when the outage began, at "
        + NumberFormats.since(impact.outages().getFirst().from());
  }

  /** Returns at most so many, in their order. */
  static List<FaultImpact> worst(List<FaultImpact> impacts, int count, RunResult result) {
    if (impacts.size() <= count) {
      return impacts;
    }
    Map<FaultSpan, Boolean> slows = new HashMap<>();
    List<FaultImpact> worst =
        impacts.stream()
            .sorted(
                Comparator.comparing((FaultImpact impact) -> impact.writesLost().orElse(1L))
                    .thenComparingLong(FaultImpact::lost)
                    .thenComparingLong(impact -> impact.recover().nanos())
                    .thenComparing(impact ->
                        slows.computeIfAbsent(
                            impact.fault(),
                            fault ->
                                new FaultPhases(impact, result.ending()).riseDuring().isPresent()))
                    .reversed())
            .limit(count)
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
                    : FaultImpactAnalysis.outage(impact, result.ending()).extent().describe())
        .column("detect", impact -> impact.detect().describe(NumberFormats::duration))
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
                    .map(ErrorBudget.Usage::describe)
                    .orElse(NONE))
        .column("twice", impact -> impact.executedTwice().map(NumberFormats::count).orElse(NONE))
        .column(
            "writes lost", impact -> impact.writesLost().map(NumberFormats::count).orElse(NONE));
  }

  static String recover(FaultImpact impact, ServiceLevels levels) {
    return ServiceLevelFormatter.unknownRecovery(impact, levels)
        .or(() -> impact.recoveryRange(levels).map(RecoveryRange::describe))
        .orElseGet(() -> impact.recover().describe(NumberFormats::duration));
  }

  public static String name(FaultImpact impact) {
    return name(impact.overlaps() ? "* " : GAP, impact);
  }

  private static String name(String mark, FaultImpact impact) {
    return Rows.pad(mark + NumberFormats.since(impact.fault().from()), Rows.NAME)
        + impact.fault().title();
  }
}
