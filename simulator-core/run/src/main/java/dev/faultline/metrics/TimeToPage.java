package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.values.NumberFormats;
import java.util.Optional;

/** The time to page of a whole run, for tables that have one row per run. */
public final class TimeToPage {
  private TimeToPage() {}

  /** Returns whether a fault should page: it caused a dip and lost operations. */
  public static boolean isExpected(FaultImpact impact) {
    return impact.lost() > 0 && !impact.recover().equals(TimeTo.NO_DIP);
  }

  /** Returns the worst time of the faults that paged or should have; empty without monitoring. */
  public static Optional<TimeTo> worst(Ending ending) {
    return PagingReport.of(ending)
        .filter(report -> !report.faults().isEmpty())
        .map(report ->
            TimeTo.worst(
                report.faults().stream()
                    .map(fault ->
                        fault.page().isPresent() || isExpected(fault.impact())
                            ? fault.timeToPage()
                            : TimeTo.NO_DIP)));
  }

  /** Formats a table cell. */
  public static String inWords(TimeTo time) {
    return time.equals(TimeTo.took(0)) ? "already firing" : time.inWords(NumberFormats::duration);
  }
}
