package dev.faultline.reports;

import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.DegradedPeriod;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The period with a raised error rate that has most of a run's losses. A title needs it, because
 * neither the availability of the whole run nor its outages show such a period.
 */
public final class DominantDip {
  /** Times are as precise as those of outages. */
  private static final long TEN_MILLIS = 10_000_000;

  /** A dip begins and ends with a loss, so a small one has a rate that says nothing. */
  private static final int MIN_LOST = 20;

  private static final long MIN_NANOS = 1_000_000_000;

  private DominantDip() {}

  /**
   * Returns {@code 77 % lost from 8 s on}; empty if the losses are spread over the run, or mostly
   * belong to outages.
   */
  public static Optional<String> describe(RunResult result) {
    return find(result).map(span -> describe(result, span));
  }

  /** Like {@link #describe}, and adds how many operations were lost outside the period. */
  public static Optional<String> withOtherLosses(RunResult result) {
    ServiceLevels levels = result.traffic().serviceLevels();
    long all = levels.lost(levels.measuredFrom(), Long.MAX_VALUE);
    return find(result)
        .map(span -> {
          long others = all - levels.lost(span.from(), span.to());
          String outside = ", and " + NumberFormats.count(others, "operation") + " at other times";
          return describe(result, span) + (others == 0 ? "" : outside);
        });
  }

  private static Optional<OperationSummary.Span> find(RunResult result) {
    ServiceLevels levels = result.traffic().serviceLevels();
    long measuredFrom = levels.measuredFrom();
    long all = levels.lost(measuredFrom, Long.MAX_VALUE);
    Stream<Dip> withoutFaults =
        DegradedPeriod.of(levels).stream()
            .map(period -> new Dip(period.from(), period.to(), false, 0));
    return Stream.concat(withoutFaults, levels.dips().stream())
        .filter(
            dip -> all >= MIN_LOST && dip.to() - Math.max(measuredFrom, dip.from()) >= MIN_NANOS)
        .filter(dip ->
            2 * lostOutsideOutages(levels, Math.max(measuredFrom, dip.from()), dip.to()) > all)
        .findFirst()
        .map(dip -> new OperationSummary.Span(Math.max(measuredFrom, dip.from()), dip.to()));
  }

  private static long lostOutsideOutages(ServiceLevels levels, long from, long to) {
    return levels.lost(from, to)
        - levels.outageSpans().stream()
            .filter(outage -> outage.from() < to && outage.to() > from)
            .mapToLong(
                outage -> levels.lost(Math.max(from, outage.from()), Math.min(to, outage.to())))
            .sum();
  }

  private static String describe(RunResult result, OperationSummary.Span span) {
    long from = span.from();
    long to = span.to();
    ServiceLevels levels = result.traffic().serviceLevels();
    double lost = (double) levels.lost(from, to);
    return OutageGroup.percent(lost / (lost + (double) levels.succeeded(from, to)))
        + " "
        + result.measurements().word(MetricReportSection.Term.LOST_OPERATIONS)
        + (to == Dip.NO_END
            ? " from " + NumberFormats.since(from - from % TEN_MILLIS) + " on"
            : " in " + NumberFormats.stretch(from, to));
  }
}
