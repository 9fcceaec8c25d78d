package dev.faultline.reports.problems;

import java.util.Optional;

/**
 * Something that went wrong in a run, but that no check of its scenario covers.
 *
 * @param kind the name of the check that would report it, or {@link #IDLE_FAULTS}
 * @param summary a short clause for the first line: {@code 93 % of operations were lost}
 * @param cause a sentence with details, or a phrase that starts with {@link #AFTER}
 * @param gate a check that this run violates, as an item of {@code checks} in YAML
 */
public record UncheckedProblem(
    String kind, String summary, Optional<String> cause, Optional<String> gate) {
  /** The kind for faults that had no effect. No gate applies: the scenario has to change. */
  public static final String IDLE_FAULTS = "idleFaults";

  /** Starts a cause that only names the preceding event, and so continues the summary. */
  static final String AFTER = "after ";

  /** Returns the summary and the cause as one sentence. */
  public String sentence() {
    return summary + cause.map(text -> (text.startsWith(AFTER) ? ", " : ": ") + text).orElse("");
  }
}
