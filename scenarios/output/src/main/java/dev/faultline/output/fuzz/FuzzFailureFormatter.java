package dev.faultline.output.fuzz;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.fuzz.ChangedSettings;
import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.check.Violation;
import dev.faultline.output.terminal.InjectedFaultPrinter;
import dev.faultline.output.terminal.ProgramOutputFormatter;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.ViolationPrinter;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.stream.Collectors;

/** Formats violations, hangs and seed lists as text. */
public final class FuzzFailureFormatter {
  /** The name of the option that sets the hang timeout. */
  public static final String HANG_AFTER = Hang.TIMEOUT_OPTION;

  private static final TerminalStyle INK = new TerminalStyle(false, true);

  FuzzFailureFormatter() {}

  /** Formats the seed of a group's shortest run and its violation in one line. */
  public static String headline(FailureGroup group) {
    Violation violation = group.smallest().violation().orElseThrow();
    return OutputSanitizer.of(
        "seed "
            + group.smallest().seed()
            + " violates "
            + violation.check()
            + ": "
            + violation.headline());
  }

  /** Formats a violation with its evidence, without a leading blank line. */
  public static String of(Violation violation) {
    Rows rows = new Rows(INK);
    new ViolationPrinter(rows, List.of(violation)).write();
    return rows.toString().substring(1);
  }

  /**
   * Formats the row that tells a failure beyond the fault budget from a bug, after a blank line.
   */
  public static String of(FaultBudgetExcess excess) {
    return "\n" + new Rows(INK).row("budget", excess.describe());
  }

  /** Formats the row of the settings that differ, if any do, after a blank line. */
  public static String of(ChangedSettings changed) {
    List<String> lines = changed.lines();
    return lines.isEmpty() ? "" : "\n" + new Rows(INK).row(ChangedSettings.LABEL, lines);
  }

  /** Formats the exceptions and stacks that explain the failure of a program, if there are any. */
  public static String diagnosis(String text) {
    Rows rows = new Rows(INK);
    ProgramOutputFormatter.diagnosis(rows, 4, text);
    return rows.toString();
  }

  /** Formats the row of a run's faults, after a blank line. */
  public static String faults(RunResult result) {
    Rows rows = new Rows(INK);
    new InjectedFaultPrinter(rows, result, NodeNames.NONE).writeInjected();
    return "\n" + rows;
  }

  /** Formats a hang with its stack trace. */
  public static String of(Hang hang) {
    return of(hang, HANG_AFTER);
  }

  /** Formats a hang with its stack trace; {@code limit} names the hang timeout's setting. */
  public static String of(Hang hang, String limit) {
    Rows rows = new Rows(INK);
    rows.line(2, message(hang, limit)).gap();
    hang.stack().lines().forEach(frame -> rows.line(4, frame));
    return rows.toString();
  }

  /** Describes a hang in one sentence. */
  public static String message(Hang hang) {
    return message(hang, HANG_AFTER);
  }

  /** Describes a hang in one sentence; {@code limit} names the hang timeout's setting. */
  public static String message(Hang hang, String limit) {
    return hang.describe(limit);
  }

  /** Lists the given seeds and counts the rest. */
  public static String seeds(List<Long> first, long count) {
    String shown =
        first.stream().map(seed -> Long.toString(seed)).collect(Collectors.joining(", "));
    long more = count - first.size();
    return shown + (more > 0 ? " and " + NumberFormats.count(more) + " more" : "");
  }
}
