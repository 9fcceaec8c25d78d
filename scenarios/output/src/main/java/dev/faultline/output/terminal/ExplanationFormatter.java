package dev.faultline.output.terminal;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.reports.anomaly.HistoryReportView;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.NodeLogExcerpt;
import dev.faultline.reports.story.Story;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;

/** Formats the explanation of a run for the terminal. */
public final class ExplanationFormatter {

  private static final int SHOWN_FRAMES = 6;

  private final TerminalStyle ink;
  private final Story story;
  private final Rows rows;

  private ExplanationFormatter(Story story, TerminalStyle ink) {
    this.ink = ink;
    this.story = story;
    this.rows = new Rows(ink);
  }

  /** Explains a run, and appends what its nodes logged about it. */
  public static String of(ExplanationInput account, NodeNames names, TerminalStyle ink) {
    Story story = ExplanationBuilder.of(account);
    return of(story, account.result(), names, ink)
        + ProgramOutputFormatter.logs(NodeLogExcerpt.of(account, story), ink);
  }

  /** Explains a violation with all its steps in brief; empty if the run has none. */
  public static Optional<SummaryLayout> concise(
      ExplanationInput account, NodeNames names, TerminalStyle ink) {
    return account
        .violation()
        .map(violation -> {
          FailureSummary failure = FailureSummary.of(account, names);
          Story story = failure.story().orElseThrow();
          SummaryLayout layout =
              new SummaryLayout(
                  ink, ink.bad(Verdict.VIOLATION.name()), FailureSummary.answer(violation, names));
          failure.addTo(layout, Story.MAX_TOTAL_STEPS);
          layout.evidence(rows ->
              Rows.wrap(story.reason(), Rows.WIDTH - 2).forEach(line -> rows.line(2, line)));
          return layout;
        });
  }

  /** Returns the explanation, using the nodes' display names. */
  public static String of(Story story, RunResult result, NodeNames names, TerminalStyle ink) {
    ExplanationFormatter text = new ExplanationFormatter(story.named(names), ink);
    text.write();
    text.anomalies(result);
    text.stack(result);
    if (story.opening() == Story.Opening.FAULTS) {
      new InjectedFaultPrinter(text.rows, result, names).write();
      PluginLoader.providers(RunSummaryPlugin.class)
          .forEach(family -> family.writeEvents(text.rows, result));
    }
    return text.rows.toString();
  }

  private void write() {
    Rows.wrap(story.headline(), Rows.WIDTH).forEach(line -> rows.line(0, ink.strong(line)));
    rows.gap();
    steps();
    if (!story.picture().contradiction().isEmpty()) {
      rows.gap().line(2, ink.bad(story.picture().contradiction()));
    }
    if (!story.reason().isEmpty()) {
      rows.gap();
      Rows.wrap(story.reason(), Rows.WIDTH - 2).forEach(line -> rows.line(2, line));
    }
  }

  private void anomalies(RunResult result) {
    result.violations().stream()
        .findFirst()
        .flatMap(HistoryReportView::of)
        .ifPresent(new HistoryAnomalyPrinter(rows, 2)::belowHeadline);
  }

  private void stack(RunResult result) {
    if (result.violations().stream().limit(1).anyMatch(Violation::isOfNodeFailure)) {
      ProgramOutputFormatter.stacks(rows, 2, story.stack());
    } else if (!result.notes().diagnosis().isEmpty()) {
      ProgramOutputFormatter.diagnosis(rows, 2, story.stack());
    } else if (!story.stack().isEmpty()) {
      rows.gap();
      story.stack().lines().limit(SHOWN_FRAMES).forEach(line -> rows.line(2, line));
    }
  }

  private void steps() {
    int time =
        story.steps().stream()
            .mapToInt(step -> NumberFormats.moment(step.time()).length())
            .max()
            .orElse(0);
    int digits = Integer.toString(story.steps().size()).length();
    int number = 1;
    for (Story.Step step : story.steps()) {
      String moment = NumberFormats.moment(step.time());
      String count = Integer.toString(number++);
      String place =
          " ".repeat(2 + digits - count.length())
              + count
              + " ".repeat(2 + time - moment.length())
              + moment
              + "  ";
      List<String> lines = Rows.wrap(step.text(), Rows.WIDTH - place.length());
      for (int i = 0; i < lines.size(); i++) {
        String line = step.culprit() ? ink.bad(lines.get(i)) : lines.get(i);
        rows.line(0, (i == 0 ? place : " ".repeat(place.length())) + line);
      }
    }
  }
}
