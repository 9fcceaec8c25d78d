package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import org.jspecify.annotations.Nullable;

/**
 * Thrown for a history that cannot be read. The message is one line: {@code file:line: problem}.
 */
public final class HistoryInputException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;
  private static final int MAX_PROBLEM_LENGTH = 400;

  private final long line;

  HistoryInputException(String source, long line, String problem, @Nullable Throwable cause) {
    super(
        source
            + (line > 0 ? ":" + line : "")
            + ": "
            + ParsedValueHelpers.shorten(problem, MAX_PROBLEM_LENGTH),
        cause);
    this.line = line;
  }

  /** Returns the line, from 1, or 0 if the problem concerns the whole file. */
  public long line() {
    return line;
  }
}
