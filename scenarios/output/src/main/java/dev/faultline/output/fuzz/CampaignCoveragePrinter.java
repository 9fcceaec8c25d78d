package dev.faultline.output.fuzz;

import dev.faultline.campaign.Coverage;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.swarm.CampaignPlanDescriber;
import dev.faultline.output.terminal.Rows;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what a campaign injected, varied and checked, and what it never reached. */
record CampaignCoveragePrinter(Rows rows, CampaignReport report) {
  private static final int SHOWN_GAPS = 8;

  void write() {
    Coverage coverage = report.result().coverage();
    rows.row("injected", injected());
    CampaignPlanDescriber.variedParts(report.plan()).ifPresent(parts -> rows.row("varied", parts));
    List<String> checked =
        coverage.checks().entrySet().stream()
            .filter(check -> check.getValue() > 0)
            .map(Map.Entry::getKey)
            .toList();
    // Most invariants apply only to some seeds, which is no news.
    long seeds = report.result().counts().total();
    List<String> named =
        checked.stream()
            .map(name ->
                name.contains("/") || coverage.checks().getOrDefault(name, 0L) >= seeds
                    ? name
                    : name
                        + " (in "
                        + NumberFormats.count(coverage.checks().getOrDefault(name, 0L), "seed")
                        + ")")
            .toList();
    rows.row("checked", checked.isEmpty() ? "nothing" : AbbreviatedLists.checks(named));
    List<String> gates = report.uncheckedGates();
    if (!gates.isEmpty()) {
      rows.row("not checked", String.join(", ", gates));
    }
    List<String> gaps = neverSeen(coverage);
    if (!gaps.isEmpty()) {
      rows.row("never seen", AbbreviatedLists.inLine(gaps, SHOWN_GAPS, gap -> gap));
    }
    report.code().ifPresent(code -> rows.row("code", CodeCoverageFormatter.totals(code)));
  }

  private String injected() {
    Map<String, Long> faults = report.result().faults();
    if (faults.isEmpty()) {
      return "no faults";
    }
    return faults.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(kind -> kind.getKey() + " " + NumberFormats.count(kind.getValue()))
        .collect(
            Collectors.joining(
                ", ",
                NumberFormats.count(
                        faults.values().stream().mapToLong(count -> count).sum(), "fault")
                    + ": ",
                ""));
  }

  /** A goal and a fact often name the same situation, so both are put in plain words. */
  private static List<String> neverSeen(Coverage coverage) {
    Stream<String> goals =
        coverage.signsNeverSeen(false).stream()
            .map(
                goal -> goal.contains(" ") ? goal : goal.replaceFirst(".*/", "").replace('-', ' '));
    Stream<String> facts =
        coverage.factsNeverSeen().stream()
            .filter(fact -> !coverage.signs().containsKey(fact))
            .map(fact -> fact.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT));
    return Stream.concat(goals, facts).distinct().toList();
  }
}
