package dev.faultline.output.terminal;

import dev.faultline.campaign.likelihood.LikelihoodAnalysis;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.reports.page.Likelihood;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;

/** Formats the terminal summary of {@code likelihood}. */
public final class LikelihoodSummary {
  private static final int WIDTH = 92;
  private static final int SHARES_WIDTH = 32;
  private static final int DIFFERENCES = 3;

  private LikelihoodSummary() {}

  /** Returns the default summary. */
  public static SummaryLayout concise(
      LikelihoodAnalysis.Result result, NodeNames names, TerminalStyle ink) {
    Likelihood likelihood = result.likelihood();
    String answer = FailureSummary.answer(result.failure().violations().getFirst(), names);
    return new SummaryLayout(ink, ink.bad(Verdict.VIOLATION.name()), answer)
        .context(
            likelihood
                .passing()
                .map(passing -> "The run passes " + passing.change() + ".")
                .orElse("None of the runs that were tried passes."))
        .evidence(rows -> {
          if (!likelihood.curve().isEmpty()) {
            rows.line(
                2,
                ink.faint(
                    "Chance of this failure from each point on, with its 95 % confidence interval:"));
          }
          shares(rows, likelihood, ink);
          if (!result.complete()) {
            rows.line(
                2,
                "Allow more than " + NumberFormats.count(result.runs(), "run") + " with --runs.");
          }
        });
  }

  /** Returns the verbose summary. */
  public static String of(LikelihoodAnalysis.Result result, TerminalStyle ink) {
    Likelihood likelihood = result.likelihood();
    Violation violation = result.failure().violations().getFirst();
    Rows rows = new Rows(ink);
    rows.line(0, ink.strong(violation.check()) + " at " + NumberFormats.moment(violation.time()));
    Rows.wrap(violation.headline(), WIDTH).forEach(line -> rows.line(2, line));
    rows.gap();
    shares(rows, likelihood, ink);
    rows.gap();
    likelihood
        .passing()
        .ifPresentOrElse(
            passing -> {
              rows.row("nearest pass", "the run " + passing.change());
              rows.sentences("only failing", first(passing.onlyFailing()));
              rows.sentences("only passing", first(passing.onlyPassing()));
            },
            () -> rows.row("nearest pass", "none of the runs that were tried passes"));
    rows.gap();
    rows.row("shares", likelihood.measure());
    rows.row("held fixed", likelihood.fixed());
    return rows.row(
            "runs",
            NumberFormats.count(result.runs())
                + (result.complete() ? "" : "; allow more with --runs"))
        .toString();
  }

  private static void shares(Rows rows, Likelihood likelihood, TerminalStyle ink) {
    if (!likelihood.curve().isEmpty()) {
      add(rows, ink.legible(likelihood.curve().getFirst().text()), "at the start");
    }
    for (Likelihood.Jump jump : likelihood.jumps()) {
      Likelihood.Point after = jump.after();
      String time = NumberFormats.moment(after.timeNanos());
      add(
          rows,
          ink.legible(jump.before().text() + " → " + after.text()),
          "at " + time + ", event " + NumberFormats.count(after.event()) + ": " + jump.text());
      jump.decisions().forEach(decision -> add(rows, "", "decides " + decision));
    }
    likelihood
        .remarks()
        .forEach(remark -> Rows.wrap(remark, WIDTH).forEach(line -> rows.line(2, line)));
  }

  private static void add(Rows rows, String shares, String text) {
    String left = shares;
    for (String line : Rows.wrap(text, WIDTH - SHARES_WIDTH)) {
      rows.line(2, Rows.pad(left, SHARES_WIDTH) + line);
      left = "";
    }
  }

  private static List<String> first(List<Likelihood.Row> steps) {
    return steps.stream()
        .limit(DIFFERENCES)
        .map(row -> NumberFormats.moment(row.timeNanos()) + "  " + row.text())
        .toList();
  }
}
