package dev.faultline.reports.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.consistency.Staleness;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.Latency;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.reports.ThroughputFormatter;
import dev.faultline.servicelevel.DegradedPeriod;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.LatencyObjective;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OperationSubject;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run's clients experienced, in the words and number format of the terminal; {@code
 * reports/page/src/service-levels/data.ts} documents each field.
 */
record ServiceLevelData(
    List<Row> summary,
    List<Row> details,
    Optional<Objective> objective,
    List<Lane> lanes,
    int omittedLanes) {
  private static final int MAX_LANES = 20;
  private static final int MAX_OUTAGES_IN_LANE = 200;
  private static final int MAX_LISTED = 20;
  private static final String OPEN_AT_END = "Open at the end";

  record Row(String name, List<String> items, boolean isList) {}

  record Objective(long latency, String text) {}

  record Lane(String name, List<Outage> outages) {}

  record Outage(long from, long to, String text) {}

  /** Returns nothing for a run without measured operations. */
  static Optional<ServiceLevelData> ifAny(RunResult result) {
    return result.availability().due() == 0
        ? Optional.empty()
        : Optional.of(new Builder(result).build());
  }

  static String percent(double share) {
    return NumberFormats.percent(share, Rounding.DOWN);
  }

  private static final class Builder {
    private final RunResult result;
    private final Availability availability;
    private final ServiceLevels levels;
    private final long measuredFrom;
    private final MeasuredOutages outages;
    private final List<OutageGroup> groups;
    private final ServiceLevelFormatter texts;
    private final Optional<String> objective;
    private final List<FailureReason.Count> failures;
    private final long openAtEnd;

    Builder(RunResult result) {
      this.result = result;
      this.availability = result.availability();
      this.levels = result.traffic().serviceLevels();
      this.measuredFrom = levels.measuredFrom();
      this.outages = MeasuredOutages.of(levels);
      this.groups = OutageGroup.of(outages.all());
      this.texts = new ServiceLevelFormatter(result);
      this.objective = texts.objective().map(NumberFormats::duration);
      this.failures = levels.failures(measuredFrom, Long.MAX_VALUE);
      this.openAtEnd =
          failures.stream()
              .filter(each -> each.reason().type() == OperationClass.OPEN_AT_END)
              .mapToLong(FailureReason.Count::operations)
              .sum();
    }

    ServiceLevelData build() {
      List<List<SubjectOutage>> bySubject = bySubject();
      return new ServiceLevelData(
          summary(),
          details(),
          objective.map(text -> new Objective(micros(levels.objective().nanos()), text)),
          bySubject.stream().limit(MAX_LANES).map(Builder::lane).toList(),
          Math.max(0, bySubject.size() - MAX_LANES));
    }

    private List<Row> summary() {
      FaultObservations symptoms = result.readings().symptoms();
      long refused = result.traffic().measured().counts().of(OperationClass.REFUSED);
      return withItems(
          figures("Availability", List.of(texts.availability())),
          figures(
              "Operations",
              Stream.concat(outcomes().stream(), ThroughputFormatter.of(result).stream()).toList()),
          list(OPEN_AT_END, 2 * openAtEnd > lost() ? whyOpenIsLost() : List.of()),
          figures("Refused", unlessZero(refused, " more, by the business")),
          figures("Latency", result.latency().map(this::latency).orElse(List.of())),
          list("Outages", levels.measuresOutages() ? outages(1) : List.of()),
          list("Closed loop", texts.closedLoop().stream().toList()),
          list(
              "Degraded",
              DegradedPeriod.of(levels)
                  .map(period ->
                      period.describe(
                          result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS)))
                  .stream()
                  .toList()),
          figures(
              "Stale reads",
              result.measurements().details(Staleness.class).map(Builder::stale).orElse(List.of())),
          figures("Executed twice", unlessZero(total(symptoms.executedTwice()), "")),
          figures("Writes lost", unlessZero(total(symptoms.writesLost()), "")),
          figures(
              "Messages", List.of(NumberFormats.count(result.messages()) + " in the fault phase")));
    }

    private List<Row> details() {
      return withItems(
          figures("By operation", availabilityByKind()),
          figures("Latency objective", objective.map(this::withSource).stream().toList()),
          list(
              "Outages",
              Optional.of(outages(MAX_LISTED))
                  .filter(all -> !all.equals(outages(1)))
                  .orElse(List.of())),
          list("Not measurable", resolution().stream().toList()),
          list("Losses", ServiceLevelFormatter.losses(failures, MAX_LISTED)),
          list(OPEN_AT_END, whyOpenIsLost()),
          figures("Error budget", errorBudget()),
          list("Estimated", texts.estimates()));
    }

    private static List<Row> withItems(Row... rows) {
      return List.of(rows).stream().filter(row -> !row.items().isEmpty()).toList();
    }

    private static Row figures(String name, List<String> items) {
      return new Row(name, items, false);
    }

    private static Row list(String name, List<String> items) {
      return new Row(name, items, true);
    }

    private static long total(Optional<FaultObservations.Counts> counts) {
      return counts.map(FaultObservations.Counts::total).orElse(0L);
    }

    private static List<String> unlessZero(long count, String suffix) {
      return count == 0 ? List.of() : List.of(NumberFormats.count(count) + suffix);
    }

    private List<String> availabilityByKind() {
      List<String> items = new ArrayList<>();
      var kinds = result.traffic().byKind();
      if (kinds.size() > 1 && availability.share() < 1) {
        kinds.forEach((kind, served) -> items.add(kind + " " + percent(served.share())));
      }
      return items;
    }

    private List<String> outcomes() {
      long succeeded = availability.succeeded();
      String lost = NumberFormats.count(lost()) + " " + lostWord();
      if (objective.isEmpty()) {
        return List.of(NumberFormats.count(succeeded) + " succeeded", lost);
      }
      long slow = texts.slow();
      return List.of(
          NumberFormats.count(succeeded - slow) + " good",
          NumberFormats.count(slow) + " " + texts.slowLabel(),
          lost);
    }

    private String withSource(String latency) {
      return levels.objective().isStated()
          ? latency + ", from slo.latency"
          : latency
              + ", the default: twice the p99 without faults, and at least "
              + NumberFormats.duration(LatencyObjective.MIN_DEFAULT)
              + "; slo.latency sets it";
    }

    private List<String> latency(Latency latency) {
      List<String> items = new ArrayList<>();
      if (result.readings().isAboutLoad()) {
        items.add("mean " + NumberFormats.duration(result.traffic().latencies().mean()));
      }
      items.add("p50 " + NumberFormats.duration(latency.p50()));
      items.add("p90 " + NumberFormats.duration(latency.p90()));
      items.add("p99 " + NumberFormats.duration(latency.p99()));
      items.add("max " + NumberFormats.duration(latency.max()));
      if (availability.share() < 1) {
        items.add("successes only");
      }
      return items;
    }

    private static List<String> stale(Staleness staleness) {
      List<String> items = new ArrayList<>();
      items.add(
          NumberFormats.count(staleness.staleReads())
              + " of "
              + NumberFormats.count(staleness.reads()));
      if (staleness.staleReads() > 0) {
        Staleness.Quantiles age = staleness.ageNanos();
        items.add("age p50 " + NumberFormats.duration(age.p50()));
        items.add("p99 " + NumberFormats.duration(age.p99()));
        items.add("max " + NumberFormats.duration(age.max()));
      }
      items.addAll(unlessZero(staleness.unmeasuredReads(), " more not measured"));
      return items;
    }

    /** Describes the worst outages, always with the worst total one, and counts the others. */
    private List<String> outages(int shown) {
      if (groups.isEmpty()) {
        return List.of(levels.measuresOutages() ? "none" : "not measured for long operations");
      }
      List<String> items = new ArrayList<>();
      Stream.concat(
              groups.stream().limit(shown), groups.stream().filter(OutageGroup::isTotal).limit(1))
          .distinct()
          .forEach(group -> items.add(group.describe() + waiting(group)));
      long others = (long) groups.size() - items.size();
      if (others > 0) {
        items.add("and " + NumberFormats.count(others, "more outage"));
      }
      return items;
    }

    /** Explains an outage that does not lower the availability. */
    private String waiting(OutageGroup outage) {
      return levels.lost(outage.from(), outage.to()) == 0
              && levels.slow(outage.from(), outage.to()) > 0
          ? "; operations waited, and succeeded late"
          : "";
    }

    private Optional<String> resolution() {
      return levels
          .resolution()
          .filter(longest -> levels.objective().isMissedBy(longest.partial()))
          .map(longest ->
              "at this rate, a total outage of up to "
                  + NumberFormats.duration(longest.total())
                  + (longest.partial() > longest.total()
                      ? ", or a partial one of up to " + NumberFormats.duration(longest.partial())
                      : ""));
    }

    private long lost() {
      return availability.due() - availability.succeeded();
    }

    private String lostWord() {
      return result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS);
    }

    private List<String> whyOpenIsLost() {
      return unlessZero(
          openAtEnd,
          " had waited longer than normal when the load ended; such operations count as "
              + lostWord()
              + ", even if they finish once load and faults have stopped");
    }

    private List<String> errorBudget() {
      List<String> items = new ArrayList<>();
      ErrorBudget.whyUnmeasured(result.ending())
          .ifPresent(why -> items.add("not measured: " + why));
      ErrorBudget.of(result.ending()).map(ServiceLevelFormatter::size).ifPresent(items::addAll);
      return items;
    }

    /** Returns the outages of each subject: all operations first, and then the worst. */
    private List<List<SubjectOutage>> bySubject() {
      Map<OperationSubject, List<SubjectOutage>> bySubject =
          outages.all().stream()
              .collect(
                  Collectors.groupingBy(
                      SubjectOutage::subject, LinkedHashMap::new, Collectors.toList()));
      return bySubject.values().stream()
          .sorted(
              Comparator.comparing((List<SubjectOutage> own) -> !own.getFirst().subject().isAll())
                  .thenComparingDouble(own -> -own.getFirst().share() * (double) length(own)))
          .toList();
    }

    private static long length(List<SubjectOutage> outages) {
      return outages.stream().mapToLong(SubjectOutage::length).sum();
    }

    private static Lane lane(List<SubjectOutage> own) {
      String omission =
          own.size() > MAX_OUTAGES_IN_LANE
              ? " (the longest "
                  + MAX_OUTAGES_IN_LANE
                  + " of "
                  + NumberFormats.count(own.size())
                  + ")"
              : "";
      return new Lane(
          new OutageGroup(List.of(own.getFirst())).label() + omission,
          own.stream()
              .sorted(Comparator.comparingLong(outage -> -outage.length()))
              .limit(MAX_OUTAGES_IN_LANE)
              .sorted(Comparator.comparingLong(SubjectOutage::from))
              .map(outage ->
                  new Outage(
                      micros(outage.from()),
                      micros(outage.to()),
                      new OutageGroup(List.of(outage)).describe()))
              .toList());
    }
  }
}
