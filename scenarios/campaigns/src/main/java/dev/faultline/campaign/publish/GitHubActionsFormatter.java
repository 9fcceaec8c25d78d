package dev.faultline.campaign.publish;

import dev.faultline.campaign.SeedCounts;
import dev.faultline.check.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Formats campaigns and runs for GitHub Actions: workflow commands that annotate a run, and a job
 * summary in Markdown. Source: GitHub Docs, "Workflow commands for GitHub Actions".
 */
public final class GitHubActionsFormatter {
  /** GitHub shows no more annotations than this per workflow step. */
  private static final int MAX_ANNOTATIONS = 10;

  /** The findings per campaign that are shown in detail, as GitHub limits a summary to 1 MB. */
  private static final int MAX_DETAILS = 20;

  /** The scenarios that a summary lists, for the same reason. */
  private static final int MAX_ROWS = 2_000;

  GitHubActionsFormatter() {}

  /** Returns one annotation line per finding or unexpected verdict, up to GitHub's limit. */
  public static List<String> annotations(List<CampaignReport> reports) {
    List<String> lines = new ArrayList<>();
    for (CampaignReport report : reports) {
      if (report.asExpected()) {
        continue;
      }
      for (Finding finding : report.findings()) {
        String text = finding.headline() + "\nreplay: " + finding.replay();
        lines.add(annotation("error", report.scenario() + ": " + finding.check(), text));
      }
      if (report.findings().isEmpty()) {
        String text = String.join("\n", report.objections());
        lines.add(annotation("warning", report.scenario() + ": not as expected", text));
      }
    }
    return lines.subList(0, Math.min(lines.size(), MAX_ANNOTATIONS));
  }

  /** Returns one annotation line per run that did not end as expected, up to GitHub's limit. */
  public static List<String> annotationsOfRuns(List<JUnitXml.Suite> scenarios) {
    return scenarios.stream()
        .filter(scenario -> !isExpected(scenario))
        .limit(MAX_ANNOTATIONS)
        .map(scenario ->
            annotation("error", scenario.name(), scenario.cases().getLast().details().strip()))
        .toList();
  }

  /** Returns a table of the scenarios, with the failures first and then in detail. */
  public static String summaryOfRuns(List<JUnitXml.Suite> scenarios, String conclusion) {
    List<JUnitXml.Suite> failed = scenarios.stream().filter(each -> !isExpected(each)).toList();
    StringBuilder text = new StringBuilder("### ");
    text.append(failed.isEmpty() ? "✅ " : "❌ ").append(conclusion);
    text.append("\n\n| | scenario | result |\n|---|---|---|\n");
    scenarios.stream()
        .sorted(Comparator.comparing(GitHubActionsFormatter::isExpected))
        .limit(MAX_ROWS)
        .forEach(scenario ->
            text.append(isExpected(scenario) ? "| ✅ | " : "| ❌ | ")
                .append(escapeCell(scenario.name()))
                .append(" | ")
                .append(escapeCell(scenario.cases().getLast().message()))
                .append(" |\n"));
    text.append('\n');
    failed.stream()
        .limit(MAX_DETAILS)
        .forEach(scenario ->
            details(scenario.name(), scenario.cases().getLast().details().strip(), text));
    return text.toString();
  }

  private static boolean isExpected(JUnitXml.Suite scenario) {
    return scenario.cases().stream().allMatch(run -> run.verdict() == Verdict.PASS);
  }

  private static String annotation(String level, String title, String text) {
    String escapedTitle = escaped(title).replace(":", "%3A").replace(",", "%2C");
    return "::" + level + " title=" + escapedTitle + "::" + escaped(text);
  }

  private static String escaped(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }

  public static String summary(List<CampaignReport> reports) {
    return summary(reports, Collections.nCopies(reports.size(), ""));
  }

  /** Returns the summary with each campaign's conclusion, as the terminal and the page have it. */
  public static String summary(List<CampaignReport> reports, List<String> conclusions) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < reports.size(); i++) {
      summarize(reports.get(i), conclusions.get(i), text);
    }
    return text.toString();
  }

  private static void summarize(CampaignReport report, String conclusion, StringBuilder text) {
    text.append("### ").append(verdictLabel(report)).append(": ").append(report.scenario());
    text.append(conclusion.isEmpty() ? "" : "\n\n" + escapeCell(conclusion));
    text.append("\n\n").append(seeds(report.result().counts())).append("\n\n");
    report.verdict().doubts().forEach(doubt -> text.append("- ").append(doubt).append('\n'));
    report
        .diagnostics()
        .lines()
        .forEach(line -> text.append("- ").append(escapeCell(line)).append('\n'));
    if (!report.findings().isEmpty()) {
      text.append("\n| check | seeds | what is wrong |\n|---|---|---|\n");
      report.findings().forEach(finding -> row(finding, text));
      text.append('\n');
      report.findings().stream()
          .limit(MAX_DETAILS)
          .forEach(finding ->
              details(finding.name(), finding.details() + "\n" + finding.replay(), text));
    }
    text.append("Run again: `").append(report.rerun()).append("`\n\n");
  }

  private static String verdictLabel(CampaignReport report) {
    String verdict =
        switch (report.verdict().verdict()) {
          case PASS -> "pass";
          case VIOLATION -> "violation";
          case UNDECIDED -> "undecided";
        };
    boolean plain = report.asExpected() == (report.verdict().verdict() == Verdict.PASS);
    return (report.asExpected() ? "✅ " : "❌ ")
        + verdict
        + (plain ? "" : report.asExpected() ? ", as expected" : ", not as expected");
  }

  private static String seeds(SeedCounts counts) {
    return counts.total()
        + " seeds: "
        + counts.passed()
        + " passed, "
        + counts.failed()
        + " failed, "
        + counts.undecided()
        + " undecided, "
        + counts.idle()
        + " without a successful operation";
  }

  private static void row(Finding finding, StringBuilder text) {
    text.append("| `")
        .append(finding.check())
        .append("` | ")
        .append(finding.count())
        .append(" | ")
        .append(escapeCell(finding.headline()))
        .append(" |\n");
  }

  /** Escapes text so that it cannot end a table cell or start markup. */
  private static String escapeCell(String text) {
    return text.replaceAll("\\s+", " ")
        .replace("\\", "\\\\")
        .replace("|", "\\|")
        .replace("<", "&lt;")
        .replaceAll("[`*_\\[\\]]", "\\\\$0");
  }

  private static void details(String title, String content, StringBuilder text) {
    text.append("<details><summary>")
        .append(title.replace("&", "&amp;").replace("<", "&lt;"))
        .append("</summary>\n\n```\n");
    text.append(content.replace("```", "'''"));
    text.append("\n```\n</details>\n\n");
  }
}
