package dev.faultline.output.terminal;

import dev.faultline.execution.CompletedRun;
import dev.faultline.simulation.RunResult;

/**
 * Adds a family's rows to the {@link RunSummaryFormatter}. Every provider is asked about every run.
 */
public interface RunSummaryPlugin {

  /** The places in a summary where rows can be added. */
  enum Position {
    AFTER_PROBLEMS,
    BEFORE_OPERATIONS,
    AFTER_FAULTS,
    AFTER_IMPACT
  }

  /** Adds the rows that belong at this position, if any. */
  void write(Position position, Rows rows, CompletedRun run, TerminalStyle ink);

  /** Adds the rows that follow the faults in the explanation of a run without a violation. */
  default void writeEvents(Rows rows, RunResult result) {}

  /** Returns whether the latency row has to say that it counts only successful operations. */
  default boolean latencyHidesLosses(CompletedRun run) {
    return false;
  }
}
