package dev.faultline.output.terminal;

import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Size;
import dev.faultline.check.Verdict;
import dev.faultline.values.NumberFormats;
import java.nio.file.Path;
import java.util.Optional;

/** Formats the terminal summary of {@code shrink}. */
public final class ShrinkSummary {
  private static final int WIDTH = 92;

  private ShrinkSummary() {}

  /** Returns the default summary; the parameters are those of the verbose one. */
  public static SummaryLayout concise(
      ShrinkResult minimal,
      FailureSummary failure,
      String replay,
      Optional<String> goOn,
      boolean interrupted,
      TerminalStyle ink) {
    SummaryLayout layout =
        new SummaryLayout(
            ink,
            ink.bad(Verdict.VIOLATION.name()),
            FailureSummary.answer(minimal.violation(), failure.names()));
    failure.addTo(layout);
    layout.evidence(rows -> {
      rows.row("shrunk from", size(minimal.before())).row("to", size(minimal.after()));
      if (minimal.hasOnlyFewerFaults()) {
        rows.row("", "only faults can be removed, because the gate is on the whole load");
      }
      cutShort(rows, minimal, interrupted);
    });
    layout.next("Reproduce", replay);
    goOn.ifPresent(command -> layout.next("Shrink more", command));
    return layout;
  }

  /**
   * Returns the verbose summary.
   *
   * @param file the path of the minimal scenario
   * @param replay the command that runs it
   * @param goOn the command that resumes shrinking, if the search was cut short
   * @param interrupted whether the user cut it short
   */
  public static String of(
      ShrinkResult minimal,
      Path file,
      String replay,
      Optional<String> goOn,
      boolean interrupted,
      TerminalStyle ink) {
    Rows rows = new Rows(ink);
    rows.line(0, ink.strong(minimal.violation().check()));
    Rows.wrap(minimal.violation().headline(), WIDTH).forEach(line -> rows.line(2, line));
    rows.gap();
    rows.row("before", size(minimal.before()));
    rows.row("after", size(minimal.after()));
    rows.row("steps", steps(minimal));
    rows.row("runs", NumberFormats.count(minimal.runs()));
    cutShort(rows, minimal, interrupted);
    rows.whole("file", file.toString());
    rows.whole("replay", replay);
    goOn.ifPresent(command -> rows.whole("shrink more", command));
    return rows.toString();
  }

  private static void cutShort(Rows rows, ShrinkResult minimal, boolean interrupted) {
    if (minimal.isCutShort()) {
      rows.row("cut short", interrupted ? "interrupted" : limit(minimal.end()));
    }
  }

  private static String steps(ShrinkResult minimal) {
    if (minimal.hasOnlyFewerFaults()) {
      return "none listed; the gate judges the whole load, so only faults can be removed";
    }
    if (minimal.keepsLoad()) {
      return "too many to list; the file keeps the workload";
    }
    String steps = NumberFormats.count(minimal.steps().size());
    return minimal.isCutShort()
        ? "at most " + steps + " are required"
        : steps + " are required; see the file";
  }

  private static String otherTiers(Size size) {
    StringBuilder text = new StringBuilder();
    size.otherTiers()
        .forEach((name, count) ->
            text.append(" · ")
                .append(NumberFormats.count(count))
                .append(' ')
                .append(count == 1 ? name.replaceFirst("s$", "") : name));
    return text.toString();
  }

  private static String size(Size size) {
    return NumberFormats.count(size.faults(), "fault")
        + " · "
        + NumberFormats.count(size.operations(), "operation")
        + " · "
        + NumberFormats.count(size.servers(), "server")
        + otherTiers(size)
        + " · fails at "
        + NumberFormats.moment(size.shows().toNanos());
  }

  private static String limit(ShrinkResult.End end) {
    return end == ShrinkResult.End.OUT_OF_RUNS
        ? "run limit reached; raise it with --shrink-runs"
        : "time limit reached; raise it with --shrink-time";
  }
}
