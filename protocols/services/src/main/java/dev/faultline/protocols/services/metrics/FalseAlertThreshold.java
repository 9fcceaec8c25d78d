package dev.faultline.protocols.services.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.metrics.StatedLimit;
import dev.faultline.metrics.Threshold;
import dev.faultline.metrics.ThresholdResultBuilder;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.values.About;
import java.util.List;

/** A gate on the number of pages that belong to no fault. */
@About("A limit on the number of pages that no fault explains.")
public record FalseAlertThreshold(Threshold threshold)
    implements Validation, StatedLimit.OfThreshold {

  public FalseAlertThreshold {
    threshold.require(Threshold.Unit.NUMBER);
  }

  @Override
  public String name() {
    return "falsePages";
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    return PagingReport.of(ending)
        .map(report -> judge(report.falsePages(), ending))
        .orElseGet(() -> ThresholdResultBuilder.undecided("the system has no monitoring"));
  }

  private Judgement judge(List<Alert> pages, Ending ending) {
    String measured =
        switch (pages.size()) {
          case 0 -> "no page was false";
          case 1 -> "1 page was false, " + describe(pages.getFirst());
          default -> pages.size() + " pages were false, first " + describe(pages.getFirst());
        };
    return ThresholdResultBuilder.judgement(
        name(), threshold.admits(pages.size()), 1, measured, threshold.toString(), ending);
  }

  private static String describe(Alert page) {
    return page.name() + " at " + ThresholdResultBuilder.time(page.from());
  }
}
