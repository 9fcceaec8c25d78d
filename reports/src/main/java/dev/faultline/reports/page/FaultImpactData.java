package dev.faultline.reports.page;

import static dev.faultline.reports.page.ServiceLevelData.percent;

import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.AddedOutage;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.Phase;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The impact of one fault, in the words and number format of the terminal; {@code
 * reports/page/src/service-levels/data.ts} documents each field.
 */
record FaultImpactData(List<String> lines, List<PhaseTable> phases, boolean omitsPhases) {
  /** Only this many faults get phases, because each takes several passes over its operations. */
  private static final int MAX_WITH_PHASES = 20;

  record PhaseTable(String clients, List<PhaseRow> rows) {}

  record PhaseRow(
      String phase,
      String span,
      String availability,
      String slow,
      String throughput,
      String p50,
      String p99) {}

  /** Returns the impact of each fault that had an effect. */
  static Map<FaultSpan, FaultImpactData> of(RunResult result) {
    String lost = result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS);
    ServiceLevels levels = result.traffic().serviceLevels();
    Optional<ErrorBudget> budget = ErrorBudget.of(result.ending());
    List<String> regions = levels.clientRegions();
    List<FaultImpact> worstFirst =
        result.impacts().stream()
            .sorted(
                Comparator.comparingLong(FaultImpact::lost)
                    .thenComparingLong(impact -> impact.recover().nanos())
                    .reversed())
            .toList();
    Map<FaultSpan, FaultImpactData> data = new HashMap<>();
    for (FaultImpact impact : worstFirst) {
      List<String> lines = new ArrayList<>(figures(impact, result, lost).stream().toList());
      budget.flatMap(all -> budgetUse(all, impact)).ifPresent(lines::add);
      List<PhaseTable> tables = List.of();
      boolean omitsPhases = data.size() >= MAX_WITH_PHASES;
      if (!omitsPhases) {
        FaultPhases phases = new FaultPhases(impact, result.ending());
        phases.lastingRise().map(FaultImpactData::describe).ifPresent(lines::add);
        tables = tables(phases, regions);
      }
      data.put(impact.fault(), new FaultImpactData(lines, tables, omitsPhases));
    }
    return data;
  }

  private static Optional<String> figures(FaultImpact impact, RunResult result, String lost) {
    ServiceLevels levels = result.traffic().serviceLevels();
    return impact
        .share()
        .map(share ->
            String.join(
                ", ",
                Stream.of(
                        percent(share) + " served",
                        outage(impact, result),
                        time("detected", impact.detect()),
                        recovery(impact, levels),
                        count(FaultImpactAnalysis.slow(impact, result.ending()), "slow"),
                        NumberFormats.count(impact.lost()) + " " + lost,
                        impact
                            .executedTwice()
                            .map(twice -> NumberFormats.count(twice) + " executed twice")
                            .orElse(""),
                        impact
                            .writesLost()
                            .map(writes ->
                                NumberFormats.count(writes, "acknowledged write") + " lost")
                            .orElse(""),
                        overlap(impact, result))
                    .filter(part -> !part.isEmpty())
                    .toList()));
  }

  private static String overlap(FaultImpact impact, RunResult result) {
    if (FaultImpactAnalysis.isShared(impact, result.ending())) {
      return ServiceLevelFormatter.SHARED_FIGURES;
    }
    return impact.overlaps() ? "overlaps another fault" : "";
  }

  private static String outage(FaultImpact impact, RunResult result) {
    if (impact.outages().isEmpty()) {
      return "";
    }
    AddedOutage added = FaultImpactAnalysis.outage(impact, result.ending());
    OutageExtent extent = added.extent();
    String share = (added.hasSeveralParts() ? "a mean of " : "") + extent.describeShare();
    return NumberFormats.duration(extent.nanos())
        + " of "
        + wholeOutage(impact, extent, result.traffic().serviceLevels())
        + (extent.isPartial() ? " for " + share + " of the load" : "");
  }

  /** Names the length of an outage that extends beyond the fault's impact period. */
  private static String wholeOutage(FaultImpact impact, OutageExtent extent, ServiceLevels levels) {
    long from = impact.outages().getFirst().from();
    long to = impact.outages().getLast().to();
    List<Long> lengths =
        levels.outageSpans().stream()
            .filter(span -> span.from() < to && span.to() > from)
            .map(span -> span.to() - span.from())
            .toList();
    String whole = NumberFormats.duration(lengths.stream().mapToLong(Long::longValue).sum());
    return lengths.size() != 1 || whole.equals(NumberFormats.duration(extent.nanos()))
        ? "outage"
        : "the " + whole + " outage";
  }

  private static Optional<String> budgetUse(ErrorBudget budget, FaultImpact impact) {
    return budget
        .usedBy(impact)
        .map(used ->
            "used "
                + used.describe()
                + " of the error budget"
                + ServiceLevelFormatter.fits(budget, used).map(", and "::concat).orElse(""));
  }

  private static String count(long count, String words) {
    return count == 0 ? "" : NumberFormats.count(count) + " " + words;
  }

  private static String recovery(FaultImpact impact, ServiceLevels levels) {
    return ServiceLevelFormatter.unknownRecovery(impact, levels)
        .map("recovery "::concat)
        .or(() -> impact.recoveryRange(levels).map(range -> "recovered after " + range.describe()))
        .orElseGet(() -> time("recovered", impact.recover()));
  }

  private static String time(String done, TimeSinceFault time) {
    return switch (time.kind()) {
      case UNTOLD -> "";
      case MEASURED -> done + " after " + NumberFormats.duration(time.nanos());
      case CUT_SHORT -> "not " + done + " within " + NumberFormats.duration(time.nanos());
      case NEVER -> "never " + done;
      case NO_DIP, UNNOTICED -> time.kind().word();
    };
  }

  private static String describe(FaultPhases.LatencyRise rise) {
    return "p"
        + rise.percent()
        + " stayed at "
        + NumberFormats.duration(rise.nanos())
        + "; "
        + ServiceLevelFormatter.didNotReturn(rise);
  }

  private static List<PhaseTable> tables(FaultPhases phases, List<String> regions) {
    return Stream.concat(
            Stream.of(table(regions.isEmpty() ? "" : "all clients", phases::of)),
            regions.stream()
                .map(region -> table("clients in " + region, phase -> phases.of(phase, region))))
        .filter(table -> !table.rows().isEmpty())
        .toList();
  }

  private static PhaseTable table(String clients, Function<Phase, Optional<PhaseFigures>> figures) {
    return new PhaseTable(
        clients,
        Stream.of(Phase.values())
            .flatMap(phase -> figures.apply(phase).map(known -> row(phase, known)).stream())
            .toList());
  }

  private static PhaseRow row(Phase phase, PhaseFigures figures) {
    return new PhaseRow(
        phase.key(),
        NumberFormats.stretch(figures.from(), figures.to()),
        percent(figures.availability().orElseThrow()),
        NumberFormats.count(figures.slow()),
        NumberFormats.significant(figures.throughput()) + "/s",
        figures.percentile(50).map(NumberFormats::duration).orElse("-"),
        figures.percentile(99).map(NumberFormats::duration).orElse("-"));
  }
}
