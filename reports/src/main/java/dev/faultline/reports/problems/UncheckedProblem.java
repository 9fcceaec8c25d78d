package dev.faultline.reports.problems;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Something that went wrong in a run, but that no check of its scenario covers.
 *
 * @param kind the name of the check that would report it, or one of the constants of this class
 * @param summary a short clause for the first line: {@code 93 % of operations were lost}
 * @param cause a sentence with details
 * @param precedingFault the fault that it followed: {@code the crash fault at 10 s}
 * @param gate a check that this run violates, as an item of {@code checks} in YAML
 */
public record UncheckedProblem(
    String kind,
    String summary,
    Optional<String> cause,
    Optional<String> precedingFault,
    Optional<String> gate) {
  /** The kind for low availability, which is the name of its gate. */
  public static final String AVAILABILITY = "availability";

  /** The kind for lost writes, which is the name of their gate. */
  public static final String WRITES_LOST = "writesLost";

  /** The kind for faults that had no effect. No gate applies: the scenario has to change. */
  public static final String IDLE_FAULTS = "idleFaults";

  /** The kind for admin commands that were refused or given up. No gate applies either. */
  static final String FAILED_COMMANDS = "failedCommands";

  /** The kind for a default check that could not finish. */
  public static final String NOT_CHECKED = "notChecked";

  /** The kind for gates that passed with a warning. */
  public static final String WEAK_EVIDENCE = "weakEvidence";

  /** The kind for a start-up that leaves much of the run unmeasured. */
  public static final String LONG_START_UP = "longStartUp";

  UncheckedProblem(String kind, String summary, Optional<String> cause, Optional<String> gate) {
    this(kind, summary, cause, Optional.empty(), gate);
  }

  /** Returns the problem that a default check could not finish, for this reason. */
  public static UncheckedProblem notChecked(String check, String why) {
    return new UncheckedProblem(
        NOT_CHECKED, check + " was not checked", Optional.of(why), Optional.empty());
  }

  /**
   * Returns whether a diagnostic is that of a problem with a place of its own in summaries: the
   * headline, and the rows on gates, faults or the start-up.
   */
  public static boolean hasOwnRows(Diagnostic diagnostic) {
    return Stream.of(
            CommonDiagnostics.UNCHECKED,
            CommonDiagnostics.FAULT_NO_EFFECT,
            CommonDiagnostics.COMMAND_FAILED,
            CommonDiagnostics.LONG_START_UP)
        .anyMatch(type -> type.matches(diagnostic));
  }

  public Diagnostic diagnostic() {
    Diagnostic found =
        switch (kind) {
          case IDLE_FAULTS -> CommonDiagnostics.FAULT_NO_EFFECT.of(sentence());
          case FAILED_COMMANDS -> CommonDiagnostics.COMMAND_FAILED.of(sentence());
          case NOT_CHECKED -> CommonDiagnostics.NOT_CHECKED.of(sentence());
          case WEAK_EVIDENCE -> CommonDiagnostics.WEAK_EVIDENCE.of(sentence());
          case LONG_START_UP -> CommonDiagnostics.LONG_START_UP.of(sentence());
          default -> CommonDiagnostics.UNCHECKED.of(sentence()).withSubject(kind);
        };
    return gate.map(check -> found.withRemedy("check it with " + check)).orElse(found);
  }

  /** Returns the cause, or else the preceding fault. */
  public Optional<String> details() {
    return cause.or(() -> precedingFault.map("after "::concat));
  }

  /** Returns the summary and the details as one sentence. */
  public String sentence() {
    return summary + details().map(text -> (cause.isPresent() ? ": " : ", ") + text).orElse("");
  }
}
