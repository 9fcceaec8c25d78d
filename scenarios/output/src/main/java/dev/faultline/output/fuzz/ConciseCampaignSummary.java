package dev.faultline.output.fuzz;

import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.fuzz.ChangedSettings;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.shrink.Size;
import dev.faultline.diagnostic.Severity;
import dev.faultline.output.terminal.DiagnosticPrinter;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The default summary of a campaign. {@link CampaignSummary} has the verbose one.
 *
 * @param explained by the names of their findings
 */
public record ConciseCampaignSummary(
    CampaignReport report,
    Scenario scenario,
    Map<String, ExplainedFinding> explained,
    CorpusAdvice advice,
    TerminalStyle ink) {
  private static final int SHOWN_FINDINGS = 5;

  public SummaryLayout layout() {
    List<Finding> findings = report.findings();
    SummaryLayout layout = findings.isEmpty() ? withoutFailure() : withFailure(findings.getFirst());
    layout.evidence(this::otherFindings).evidence(this::remarks);
    if (findings.isEmpty() && !report.asExpected()) {
      layout.next("Run again", report.rerun());
    }
    findings.stream().findFirst().ifPresent(first -> nextSteps(layout, first));
    return layout;
  }

  /** A page lists the failures in a table, and has the coverage of a failing campaign too. */
  SummaryLayout forPage() {
    Optional<Finding> first = report.findings().stream().findFirst();
    return first
        .map(finding ->
            head(finding).evidence(rows -> new CampaignCoveragePrinter(rows, report).write()))
        .orElseGet(this::withoutFailure)
        .evidence(this::remarks);
  }

  /** Returns the sentence that follows the verdict. */
  public String conclusion() {
    return report.findings().stream()
        .findFirst()
        .map(ConciseCampaignSummary::answer)
        .orElseGet(this::answerWithoutFailure);
  }

  private SummaryLayout withoutFailure() {
    SeedCounts counts = report.result().counts();
    SummaryLayout layout =
        new SummaryLayout(ink, CampaignSummary.verdict(report, ink), answerWithoutFailure());
    if (counts.passed() < counts.total()
        || !(report.result().end() instanceof CampaignEnd.AllSeeds)) {
      layout.context(CampaignSummary.seeds(report));
    }
    if (!(scenario.expect() instanceof Expectation.Pass)) {
      layout.context("Expected " + scenario.expect().describe());
    }
    return counts.total() == 0
        ? layout
        : layout.evidence(rows -> new CampaignCoveragePrinter(rows, report).write());
  }

  private String answerWithoutFailure() {
    return report.scenario()
        + ": no violation in "
        + NumberFormats.count(report.result().counts().total(), "seed")
        + DiagnosticPrinter.withErrors(report.diagnostics().with(Severity.ERROR))
            .map(", but "::concat)
            .orElse("")
        + report.verdict().doubts().stream().findFirst().map(", but "::concat).orElse("");
  }

  private SummaryLayout withFailure(Finding finding) {
    Optional<ExplainedFinding> more = Optional.ofNullable(explained.get(finding.name()));
    SummaryLayout layout = head(finding);
    if (more.isEmpty()) {
      return layout.evidence(rows -> finding.details().lines().forEach(line -> rows.line(0, line)));
    }
    more.get().failure().addTo(layout);
    return layout.evidence(rows -> {
      more.get().excess().ifPresent(excess -> rows.row("budget", excess.describe()));
      rows.row(ChangedSettings.LABEL, more.get().settings().lines());
    });
  }

  private SummaryLayout head(Finding finding) {
    return new SummaryLayout(ink, CampaignSummary.verdict(report, ink), answer(finding))
        .context(report.scenario() + ": " + origin(finding))
        .context(
            Optional.ofNullable(explained.get(finding.name()))
                .flatMap(ExplainedFinding::shrunk)
                .map(size -> "Shrunk to " + describe(size))
                .orElse(""));
  }

  private static String answer(Finding finding) {
    return FailureSummary.answer(finding.headline(), finding.check());
  }

  private String origin(Finding finding) {
    SeedCounts counts = report.result().counts();
    String seeds =
        NumberFormats.count(counts.failed())
            + " of "
            + NumberFormats.count(counts.total(), "seed")
            + " failed"
            + (counts.undecided() > 0
                ? ", " + NumberFormats.count(counts.undecided()) + " undecided"
                : "");
    if (finding.seeds().isEmpty()) {
      return "a stored failure still fails; " + seeds;
    }
    // The run that is shown may be that of a later seed.
    return (finding.kind() == Finding.Kind.FAILURE ? seeds + "; " : "")
        + (finding.count() > 1 ? "this failure first at seed " : "found at seed ")
        + finding.seeds().getFirst();
  }

  private static String describe(Size size) {
    return NumberFormats.count(size.servers(), "server")
        + ", "
        + (size.faults() == 0 ? "no fault" : NumberFormats.count(size.faults(), "fault"))
        + (size.operations() > 0 ? ", " + NumberFormats.count(size.operations(), "operation") : "");
  }

  private void otherFindings(Rows rows) {
    List<Finding> all = report.findings();
    all.stream().findFirst().ifPresent(first -> advice.writeRetest(rows, first));
    for (Finding finding : all.stream().skip(1).limit(SHOWN_FINDINGS - 1).toList()) {
      rows.row(finding.kind() == Finding.Kind.GRAVEYARD ? "still fails" : "also", answer(finding));
      rows.whole("", finding.replay());
      advice.writeRetest(rows, finding);
    }
    if (all.size() > SHOWN_FINDINGS) {
      rows.row("", "and " + NumberFormats.count(all.size() - SHOWN_FINDINGS, "more failure"));
    }
  }

  private void remarks(Rows rows) {
    int inAnswer = report.findings().isEmpty() ? 1 : 0;
    // A campaign that stops at a failure is not meant to evaluate everything.
    if (!(report.result().end() instanceof CampaignEnd.EnoughFailures)) {
      rows.sentences("undecided", report.verdict().doubts().stream().skip(inAnswer).toList());
    }
    DiagnosticPrinter.writeAll(rows, report.diagnostics().except(report.printed()::contains));
    rows.sentences("note", report.notes());
    report.scope().ifPresent(scope -> DiagnosticPrinter.write(rows, scope));
    advice.write(rows);
  }

  private void nextSteps(SummaryLayout layout, Finding first) {
    layout.next("Reproduce", first.replay());
    first.goOn().ifPresent(command -> layout.next("Shrink more", command));
  }
}
