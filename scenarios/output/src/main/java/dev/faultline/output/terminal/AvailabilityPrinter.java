package dev.faultline.output.terminal;

import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary;
import dev.faultline.metrics.Availability;
import dev.faultline.reports.DominantDip;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.servicelevel.DegradedPeriod;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Prints the availability of a run, its worst partial outage, and why operations were lost. */
final class AvailabilityPrinter {
  private static final int SHOWN_OUTAGES = 4;
  private static final int SHOWN_REASONS = 4;
  private static final int SIGNIFICANT_DEVIATIONS = 4;

  private final Rows rows;
  private final RunResult result;
  private final Availability availability;
  private final ServiceLevels levels;
  private final long measuredFrom;
  private final MeasuredOutages outages;
  private final ServiceLevelFormatter texts;

  AvailabilityPrinter(Rows rows, RunResult result) {
    this.rows = rows;
    this.result = result;
    this.availability = result.availability();
    this.levels = result.traffic().serviceLevels();
    this.measuredFrom = levels.measuredFrom();
    this.outages = MeasuredOutages.of(levels);
    this.texts = new ServiceLevelFormatter(result);
  }

  void write() {
    if (availability.due() == 0) {
      rows.row("availability", "no operations were measured");
      return;
    }
    List<String> items = new ArrayList<>(List.of(texts.availability()));
    slow().ifPresent(items::add);
    Optional<String> resolution = resolution();
    totalOutages(/* isCertain= */ resolution.isEmpty()).ifPresent(items::add);
    resolution.ifPresent(items::add);
    rows.row("availability", String.join(" · ", items));
    writeLosses(partialOutages(), /* listsAll= */ false);
  }

  /** Adds the outages that are in no fault's figures, and where and why operations were lost. */
  void writeBesideFaults(String answer) {
    List<SubjectOutage> others =
        outages.total().stream().filter(outage -> !isOfFault(outage)).toList();
    if (!others.isEmpty()) {
      rows.row("outage", AbbreviatedLists.inLine(others, SHOWN_OUTAGES, AvailabilityPrinter::span));
    }
    resolution().ifPresent(words -> rows.row("resolution", words));
    if (levels
        .startUp()
        .filter(startUp -> startUp.lost() > 0)
        .or(levels::startUpAsOutage)
        .isPresent()) {
      texts.startUp().ifPresent(words -> rows.row("start-up", words));
    }
    if (availability.due() > 0) {
      writeLosses(partialOutages().filter(words -> !answer.contains(words)), /* listsAll= */ true);
    }
  }

  /** Sums up the outages of a run, for a summary that does not show all of them. */
  Optional<String> outagesInAll() {
    List<SubjectOutage> total = outages.total();
    return Optional.of(
            NumberFormats.count(total.size(), "outage")
                + " of "
                + NumberFormats.duration(total.stream().mapToLong(SubjectOutage::length).sum())
                + " in all")
        .filter(any -> !total.isEmpty());
  }

  private boolean isOfFault(SubjectOutage outage) {
    return result.impacts().stream()
        .flatMap(impact -> impact.outages().stream())
        .anyMatch(own -> own.from() < outage.to() && outage.from() < own.to());
  }

  private void writeLosses(Optional<String> partialOutages, boolean listsAll) {
    texts.closedLoop().ifPresent(words -> rows.row("", words));
    kinds(result.traffic().byKind());
    List<String> regions = ClientRegionFormatter.of(levels, measuredFrom, availability.share());
    if (!regions.isEmpty()) {
      rows.items("regions", regions);
    }
    partialOutages.ifPresent(words -> rows.row("outage", words));
    DegradedPeriod.of(levels)
        .map(period ->
            period.describe(result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS)))
        .or(() -> DominantDip.withOtherLosses(result))
        .ifPresent(words -> rows.row("degraded", words));
    losses(listsAll);
    rows.sentences("estimated", texts.estimates());
  }

  private static String percent(double share) {
    return NumberFormats.percent(share, Rounding.DOWN);
  }

  private Optional<String> slow() {
    if (availability.succeeded() == 0 || texts.objective().isEmpty()) {
      return Optional.empty();
    }
    long slow = texts.slow();
    return Optional.of((slow == 0 ? "none" : NumberFormats.count(slow)) + " " + texts.slowLabel());
  }

  private Optional<String> totalOutages(boolean isCertain) {
    if (!levels.measuresOutages()) {
      return Optional.of("outages are not measured for long operations");
    }
    if (outages.all().isEmpty()) {
      return Optional.of("no outage").filter(any -> availability.succeeded() > 0 && isCertain);
    }
    List<SubjectOutage> total = outages.total();
    if (total.size() > SHOWN_OUTAGES) {
      SubjectOutage longest =
          Collections.max(total, Comparator.comparingLong(SubjectOutage::length));
      return outagesInAll().map(words -> words + ", the longest " + span(longest));
    }
    return total.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (outages.partial().isEmpty() ? "" : "total ")
                + NumberFormats.plural(total.size(), "outage ", "outages ")
                + total.stream().map(AvailabilityPrinter::span).collect(Collectors.joining(", ")));
  }

  private static String span(SubjectOutage outage) {
    return NumberFormats.stretch(outage.from(), outage.to());
  }

  private Optional<String> resolution() {
    boolean isClosedLoop = result.readings().ledger().closedLoops() > 0;
    return MeasuredOutages.notableResolution(levels, availability.share())
        .map(NumberFormats::duration)
        .map(length ->
            isClosedLoop && outages.all().isEmpty()
                ? "no new operation succeeded for "
                    + length
                    + ", which in a closed loop does not prove an outage"
                : (outages.all().isEmpty() ? "outages" : "other outages")
                    + " of up to "
                    + length
                    + " are not measurable at this rate");
  }

  /** Describes the worst, from its true start even if that lies in the warm-up. */
  private Optional<String> partialOutages() {
    List<OutageGroup> groups = OutageGroup.of(outages.partial());
    String more =
        groups.size() > 1
            ? ", and " + NumberFormats.count(groups.size() - 1L, "more partial outage")
            : "";
    return groups.stream().findFirst().map(worst -> worst.describe() + more);
  }

  /** Adds availability by operation kind, if any kind differs significantly from the total. */
  private void kinds(SortedMap<String, OperationSummary.Served> kinds) {
    if (kinds.values().stream()
        .anyMatch(kind -> differs(kind.share(), kind.due(), availability.share()))) {
      rows.items(
          "",
          kinds.entrySet().stream()
              .map(kind -> kind.getKey() + " " + percent(kind.getValue().share()))
              .toList());
    }
  }

  /** Returns whether the availability of some operations differs significantly from that of all. */
  static boolean differs(double share, long operations, double ofAll) {
    return Math.abs(share - ofAll)
        > SIGNIFICANT_DEVIATIONS * Math.sqrt(ofAll * (1 - ofAll) / (double) operations);
  }

  /** Lists the reasons; unless it lists all, only if the row of operations does not show them. */
  private void losses(boolean listsAll) {
    List<FailureReason.Count> all = levels.failures(measuredFrom, Long.MAX_VALUE);
    if (listsAll
        ? all.isEmpty()
        : all.stream()
            .map(FailureReason.Count::reason)
            .allMatch(reason ->
                reason.error().isEmpty() && reason.type() != OperationClass.OPEN_AT_END)) {
      return;
    }
    List<String> items =
        new ArrayList<>(
            ServiceLevelFormatter.losses(
                all,
                SHOWN_REASONS,
                listsAll ? FailureReason::withLastError : FailureReason::describe));
    if (!listsAll && measuredFrom > 0 && !levels.failures(0, measuredFrom).isEmpty()) {
      items.add("without those of the " + texts.unmeasuredPhase());
    }
    rows.items("losses", items);
  }
}
