package dev.faultline.output.terminal;

import dev.faultline.reports.anomaly.AnomalyView;
import dev.faultline.reports.anomaly.HistoryCheckView;
import dev.faultline.reports.anomaly.HistoryReportView;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Formats the terminal summary of {@code check}. */
public final class HistoryCheckSummary {
  private final TerminalStyle ink;
  private final Rows rows;

  /** A finding may violate several of the models, but is explained only once. */
  private final Set<AnomalyView> explained = new HashSet<>();

  private HistoryCheckSummary(TerminalStyle ink, Rows rows) {
    this.ink = ink;
    this.rows = rows;
  }

  /** Returns the default summary. {@link #of} and {@link #ofAllModels} are the verbose ones. */
  public static SummaryLayout concise(
      HistoryCheckView check, boolean allModels, TerminalStyle ink) {
    boolean warned = check.reports().stream().anyMatch(check::passesWithWarnings);
    return new SummaryLayout(ink, verdict(check.verdict(), warned, ink), answer(check, allModels))
        .evidence(rows -> new HistoryCheckSummary(ink, rows).findingsBelowAnswer(check))
        .evidence(rows -> new HistoryCheckSummary(ink, rows).notesBelowAnswer(check, allModels));
  }

  private static String answer(HistoryCheckView check, boolean allModels) {
    List<String> decisive =
        check.reports().stream()
            .filter(report -> report.verdict().equals(check.verdict()))
            .map(HistoryReportView::model)
            .toList();
    String models =
        allModels
            ? decisive.size() + " of " + NumberFormats.count(check.reports().size(), "model")
            : String.join(", ", decisive);
    return check.file()
        + switch (check.verdict()) {
          case "pass" -> ": no violation of " + (allModels ? "any model" : models);
          case "violation" ->
              " violates "
                  + models
                  + onlyFinding(check)
                      .map(finding -> ": " + finding.title() + remark(finding.frequency()))
                      .orElse("");
          default -> ": no answer for " + models;
        };
  }

  /** Returns the finding that the answer names: the only one of the only model. */
  private static Optional<AnomalyView> onlyFinding(HistoryCheckView check) {
    return check.reports().size() == 1 && check.reports().getFirst().findings().size() == 1
        ? Optional.of(check.reports().getFirst().findings().getFirst())
        : Optional.empty();
  }

  private void findingsBelowAnswer(HistoryCheckView check) {
    if (check.reports().size() == 1) {
      onlyFinding(check)
          .ifPresentOrElse(
              new HistoryAnomalyPrinter(rows, 2)::belowTitle,
              () -> check.reports().getFirst().findings().forEach(this::finding));
    } else {
      distinctFindings(check);
    }
  }

  private void notesBelowAnswer(HistoryCheckView check, boolean allModels) {
    if (allModels) {
      overview("violated", "violation", check);
      overview("undecided", "undecided", check);
    } else {
      if (!check.verdict().equals("pass")) {
        overview("held", "pass", check);
      }
      if (check.verdict().equals("violation")) {
        overview("undecided", "undecided", check);
      }
      notes(
          check.reports().stream()
              .flatMap(report -> report.notes().stream())
              .filter(note -> !isReasonOrWarning(note))
              .distinct()
              .toList());
    }
    notes(check.notes());
    reasonsAndWarnings(check);
  }

  private static boolean isReasonOrWarning(HistoryReportView.Note note) {
    return note.isWarning() || note.label().equals("undecided");
  }

  private static String remark(String text) {
    return text.isEmpty() ? "" : ", " + text;
  }

  /**
   * Returns the verdict and the findings for each model, an overview of several, and what was read.
   */
  public static String of(HistoryCheckView check, TerminalStyle ink) {
    HistoryCheckSummary summary = new HistoryCheckSummary(ink, new Rows(ink));
    for (HistoryReportView report : check.reports()) {
      summary.report(check, report);
      summary.rows.gap();
    }
    if (check.reports().size() > 1) {
      summary.overview(check);
      summary.rows.gap();
    }
    summary.notes(check.notes());
    return summary.rows.toString();
  }

  /**
   * Returns each kind of anomaly once, under a weakest model that it violates, and the overview.
   *
   * @param check has the reports of the stronger models first
   */
  public static String ofAllModels(HistoryCheckView check, TerminalStyle ink) {
    HistoryCheckSummary summary = new HistoryCheckSummary(ink, new Rows(ink));
    boolean warned = check.reports().stream().anyMatch(check::passesWithWarnings);
    summary.heading(verdict(check.verdict(), warned, ink), "all", check);
    summary.distinctFindings(check);
    summary.rows.gap();
    summary.overview(check);
    summary.notes(check.notes());
    summary.reasonsAndWarnings(check);
    return summary.rows.toString();
  }

  private void distinctFindings(HistoryCheckView check) {
    Set<String> titles = new HashSet<>();
    for (HistoryReportView report : check.reports().reversed()) {
      for (AnomalyView finding : report.findings()) {
        if (titles.add(finding.title())) {
          finding(finding);
          rows.line(4, "This violates " + ink.strong(report.model()) + ".");
        }
      }
    }
  }

  /** Prints each warning and each reason for an undecided verdict once, with its models. */
  private void reasonsAndWarnings(HistoryCheckView check) {
    Map<HistoryReportView.Note, List<String>> models = new LinkedHashMap<>();
    for (HistoryReportView report : check.reports()) {
      report.notes().stream()
          .filter(HistoryCheckSummary::isReasonOrWarning)
          .forEach(note ->
              models.computeIfAbsent(note, absent -> new ArrayList<>()).add(report.model()));
    }
    models.forEach((note, names) -> {
      String subject =
          names.size() == check.reports().size() ? "" : String.join(", ", names) + ": ";
      rows.row(note.isWarning() ? note.label() : "reason", subject + note.text());
    });
  }

  private void heading(String verdict, String model, HistoryCheckView check) {
    rows.line(0, verdict + "  " + ink.strong(model) + "  " + check.file());
  }

  private void overview(HistoryCheckView check) {
    overview("violated", "violation", check);
    overview("held", "pass", check);
    overview("undecided", "undecided", check);
  }

  private void overview(String label, String verdict, HistoryCheckView check) {
    List<String> models =
        check.reports().stream()
            .filter(report -> report.verdict().equals(verdict))
            .map(report ->
                report.model() + (check.passesWithWarnings(report) ? " (with warnings)" : ""))
            .toList();
    if (!models.isEmpty()) {
      rows.items(label, models);
    }
  }

  private void report(HistoryCheckView check, HistoryReportView report) {
    String verdict = verdict(report.verdict(), check.passesWithWarnings(report), ink);
    heading(verdict, report.model(), check);
    report.findings().forEach(this::finding);
    if (!report.findings().isEmpty()) {
      rows.gap();
    }
    notes(report.notes());
  }

  /** Returns a verdict in capitals and in its colour. */
  public static String verdict(String verdict, boolean warned, TerminalStyle ink) {
    String word = verdict.toUpperCase(Locale.ROOT);
    return switch (verdict) {
      case "pass" -> warned ? ink.doubtful("PASS with warnings") : ink.good(word);
      case "violation" -> ink.bad(word);
      default -> ink.doubtful(word);
    };
  }

  private void finding(AnomalyView finding) {
    boolean isNew = explained.add(finding);
    String remark = isNew ? finding.frequency() : "as above";
    rows.gap().line(2, ink.strong(finding.title()) + remark(remark));
    if (isNew) {
      new HistoryAnomalyPrinter(rows, 4).belowTitle(finding);
    }
  }

  private void notes(List<HistoryReportView.Note> notes) {
    notes.forEach(note -> rows.row(note.label(), note.text()));
  }
}
