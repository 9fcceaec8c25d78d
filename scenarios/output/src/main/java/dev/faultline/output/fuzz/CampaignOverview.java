package dev.faultline.output.fuzz;

import dev.faultline.campaign.Coverage;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.reports.page.Overview;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The first screen of a campaign's page: its conclusion, failures, faults and coverage. */
public final class CampaignOverview {
  private CampaignOverview() {}

  /**
   * Builds it from the default summary.
   *
   * @param labels the label of each finding's run on the page, by the finding's name
   * @param filter hides secrets
   */
  public static Overview of(
      ConciseCampaignSummary summary, Map<String, String> labels, UnaryOperator<String> filter) {
    CampaignReport report = summary.report();
    List<Overview.Table> tables = new ArrayList<>();
    if (!report.findings().isEmpty()) {
      tables.add(
          new Overview.Table(
              "Failures",
              List.of("what is wrong", "check", "seeds", "first seed"),
              report.findings().stream().map(finding -> row(finding, labels, filter)).toList(),
              List.of(),
              true));
    }
    coverage(report).ifPresent(tables::add);
    return summary.forPage().overview(report.rerun(), tables, filter);
  }

  private static Overview.Row row(
      Finding finding, Map<String, String> labels, UnaryOperator<String> filter) {
    boolean isStored = finding.seeds().isEmpty();
    return new Overview.Row(
        List.of(
            filter.apply(OutputSanitizer.of(finding.headline())),
            finding.check(),
            isStored ? "-" : NumberFormats.count(finding.count()),
            isStored ? "stored" : finding.seeds().getFirst().toString()),
        labels.getOrDefault(finding.name(), ""),
        finding.replay());
  }

  private static Optional<Overview.Table> coverage(CampaignReport report) {
    Coverage coverage = report.result().coverage();
    List<Overview.Row> rows = new ArrayList<>();
    coverage.signs().forEach((name, goal) -> rows.add(row(name, "goal", goal.seeds())));
    coverage.checks().forEach((name, seeds) -> rows.add(row(name, "check", seeds)));
    coverage.facts().forEach((name, seeds) -> rows.add(row(name, "fact", seeds)));
    String legend =
        "the seeds, of "
            + NumberFormats.count(report.result().counts().total())
            + ", that reached a goal, evaluated a check or reported a fact";
    return Optional.of(
            new Overview.Table(
                "Coverage", List.of("name", "kind", "seeds"), rows, List.of(legend), false))
        .filter(any -> !rows.isEmpty());
  }

  private static Overview.Row row(String name, String kind, long seeds) {
    return Overview.Row.of(List.of(name, kind, NumberFormats.count(seeds)));
  }
}
