package dev.faultline.cli.terminal;

import dev.faultline.execution.CompletedRun;

/** Adds a family's rows to the {@link Summary}. Every provider is asked about every run. */
public interface FamilySummary {

  /** The places in a summary where rows can be added. */
  enum Position {
    AFTER_PROBLEMS,
    AFTER_OPERATIONS,
    AFTER_FAULTS,
    AFTER_IMPACT
  }

  /** Adds the rows that belong at this position, if any. */
  void write(Position position, Rows rows, CompletedRun run, Ink ink);
}
