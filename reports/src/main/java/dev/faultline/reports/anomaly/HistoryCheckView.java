package dev.faultline.reports.anomaly;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of checking a history file, as the terminal and the page display it.
 *
 * @param verdict the worst verdict of the reports
 * @param command the command that repeats the check
 * @param reports one for each consistency model
 * @param notes what was read, assumed and measured
 */
public record HistoryCheckView(
    String file,
    String verdict,
    String command,
    List<HistoryReportView> reports,
    List<HistoryReportView.Note> notes) {
  /** Returns whether a report is a pass with a warning of its own, or one from reading the file. */
  public boolean passesWithWarnings(HistoryReportView report) {
    return report.verdict().equals("pass")
        && Stream.concat(notes.stream(), report.notes().stream())
            .anyMatch(HistoryReportView.Note::isWarning);
  }
}
