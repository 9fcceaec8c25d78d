package dev.faultline.standin.postgres;

import java.util.List;
import java.util.Map;

/** A statement, in the form in which a {@link Session} executes it. */
sealed interface Command {

  record Empty() implements Command {}

  /** Begins a transaction block with these settings. */
  record Begin(Map<String, String> settings) implements Command {}

  record Commit() implements Command {}

  record Rollback() implements Command {}

  record Savepoint(String name) implements Command {}

  record RollbackTo(String name) implements Command {}

  record Release(String name) implements Command {}

  /** Changes settings, for the session or only for its transaction. */
  record Set(Map<String, String> settings, boolean isLocal) implements Command {}

  record Show(String setting) implements Command {}

  /** A change of the schema, as statements in H2's dialect. */
  record Definition(List<String> statements, String tag) implements Command {}

  /**
   * A query or a change of rows, in H2's dialect.
   *
   * @param tag what the client is told before the number of rows
   * @param waits whether it waits for locks, as it does without {@code NOWAIT}
   * @param labels see {@link ColumnLabels#of}
   */
  record Manipulation(String sql, String tag, boolean waits, List<String> labels)
      implements Command {
    boolean isWrite() {
      return !tag.equals("SELECT");
    }
  }
}
