package dev.faultline.cli.fuzz;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.Hang;
import dev.faultline.check.Violation;
import dev.faultline.cli.terminal.Figures;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.cli.terminal.Violations;
import dev.faultline.values.Durations;
import java.util.List;
import java.util.stream.Collectors;

/** Failures in words. */
public final class FailureText {
  /** The option that says how long code may take. */
  public static final String HANG_AFTER = "--hang-after";

  private static final Ink INK = new Ink(false, true);

  private FailureText() {}

  /** The rule and the facts that contradict each other, lines for people; the first is no gap. */
  public static String of(Violation violation) {
    Rows rows = new Rows(INK);
    new Violations(rows, List.of(violation)).write();
    return rows.toString().substring(1);
  }

  /** What never ended, and where it was. */
  public static String of(Hang hang) {
    return of(hang, HANG_AFTER);
  }

  /**
   * What never ended, and where it was.
   *
   * @param limit what says how long code may take
   */
  public static String of(Hang hang, String limit) {
    Rows rows = new Rows(INK);
    rows.line(2, message(hang, limit)).gap();
    hang.stack().lines().forEach(frame -> rows.line(4, frame));
    return rows.toString();
  }

  /** What never ended, in one sentence. */
  public static String message(Hang hang) {
    return message(hang, HANG_AFTER);
  }

  /**
   * What never ended, in one sentence.
   *
   * @param limit what says how long code may take
   */
  public static String message(Hang hang, String limit) {
    String code =
        switch (hang.code()) {
          case HANDLER -> "a handler";
          case CHECK -> "a check";
          case OTHER -> "the code";
        };
    String when =
        hang.event() == 0
            ? "at the start"
            : "after event " + hang.event() + " at " + Durations.format(hang.time().toNanos());
    String who = code + " of seed " + hang.scenario().seed();
    return switch (hang.cause()) {
      case WORKS -> who + " never returned, " + when + ": it worked for longer than " + limit;
      case WAITS ->
          who + " never returned, " + when + ": it slept or waited for longer than " + limit;
      case EXITS -> who + " called System.exit" + (hang.event() == 0 ? "" : ", " + when);
    };
  }

  /** The first seeds of a group, and how many more there are. */
  public static String seeds(FailureGroup group) {
    return seeds(group.seeds(), group.count());
  }

  /** The first of some seeds, and how many more there are. */
  public static String seeds(List<Long> first, long count) {
    String shown =
        first.stream().map(seed -> Long.toString(seed)).collect(Collectors.joining(", "));
    long more = count - first.size();
    return shown + (more > 0 ? " and " + Figures.count(more) + " more" : "");
  }
}
