package dev.faultline.protocols.services.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.fault.FaultRule;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.StatedLimit;
import dev.faultline.metrics.Threshold;
import dev.faultline.metrics.ThresholdResultBuilder;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.protocols.services.metrics.PagingReport.FaultPage;
import dev.faultline.values.About;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A gate on the time from the start of a fault to its first page.
 *
 * @param fault the id of one fault of the scenario; empty for all that caused a dip and lost
 *     operations
 */
@About("A limit on the time from the start of a fault until monitoring pages.")
public record TimeToPageThreshold(Optional<String> fault, Threshold threshold)
    implements Validation, StatedLimit.OfThreshold {

  public TimeToPageThreshold {
    threshold.require(Threshold.Unit.DURATION);
  }

  @Override
  public String name() {
    return "timeToPage" + fault.map(id -> "." + id).orElse("");
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    Optional<PagingReport> report = PagingReport.of(ending);
    if (report.isEmpty()) {
      return ThresholdResultBuilder.undecided("the system has no monitoring");
    }
    List<FaultPage> pages = report.get().faults().stream().filter(this::applies).toList();
    if (pages.isEmpty()) {
      return ThresholdResultBuilder.undecided(
          fault
              .map(id -> "the fault " + id + " had no effect")
              .orElse("no fault caused a drop in availability with lost requests"));
    }
    Optional<FaultPage> missed =
        pages.stream().filter(page -> page.page().isEmpty() && isOverdue(page, ending)).findFirst();
    if (missed.isPresent()) {
      return judgement(false, pages, missed.get().impact().describe() + " never paged", ending);
    }
    Optional<FaultPage> worst =
        pages.stream()
            .filter(page -> page.page().isPresent())
            .max(
                Comparator.comparing((FaultPage page) -> !admits(page))
                    .thenComparingLong(TimeToPageThreshold::nanos));
    Optional<FaultPage> pending = pages.stream().filter(page -> page.page().isEmpty()).findFirst();
    if (pending.isPresent() && worst.map(this::admits).orElse(true)) {
      return ThresholdResultBuilder.undecided(
          "the run ended too soon after "
              + pending.get().impact().describe()
              + " to wait for a page");
    }
    FaultPage page = worst.orElseThrow();
    String measured =
        page.impact().describe() + " paged after " + ThresholdResultBuilder.time(nanos(page));
    return judgement(admits(page), pages, measured, ending);
  }

  private boolean applies(FaultPage page) {
    return fault
        .map(id -> id.equals(FaultRule.idOf(page.impact().fault().id())))
        .orElseGet(() -> shouldPage(page.impact()));
  }

  /** Returns whether a fault caused a dip and lost operations. */
  public static boolean shouldPage(FaultImpact impact) {
    return impact.lost() > 0 && !impact.recover().equals(TimeSinceFault.NO_DIP);
  }

  /** Returns whether a page at the end of the fault phase would have been too late. */
  private boolean isOverdue(FaultPage page, Ending ending) {
    return !threshold.admits((double) (ending.duration() - page.impact().fault().from()));
  }

  private boolean admits(FaultPage page) {
    return threshold.admits((double) nanos(page));
  }

  private static long nanos(FaultPage page) {
    return page.nanos().orElseThrow();
  }

  private Judgement judgement(boolean met, List<FaultPage> pages, String measured, Ending ending) {
    return ThresholdResultBuilder.judgement(
        name(), met, pages.size(), measured, threshold.toString(), ending);
  }
}
