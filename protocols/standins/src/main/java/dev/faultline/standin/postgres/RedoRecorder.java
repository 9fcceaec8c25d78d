package dev.faultline.standin.postgres;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.h2.schema.Schema;
import org.h2.schema.Sequence;
import org.h2.table.Column;
import org.h2.util.HasSQL;

/**
 * Writes the effects of a transaction as an SQL script that repeats them. It has the resulting rows
 * instead of the statements, whose effects depend on the time and on concurrent transactions.
 */
final class RedoRecorder {
  private static final int FLAGS = HasSQL.DEFAULT_SQL_FLAGS;

  /** The next value of each sequence in the log, by its name. */
  private final Map<String, Long> loggedSequences = new HashMap<>();

  /** Returns the script for the open transaction, which is empty if nothing has changed. */
  String record(H2Session session) throws SQLException {
    StringBuilder script = new StringBuilder();
    List<RowChange> rows = RowChange.allOf(session);
    // All old versions go first, so that a unique value can move from one row to another.
    for (RowChange row : rows) {
      if (!row.before().isEmpty()) {
        script.append("delete from " + row.table().getSQL(FLAGS));
        script.append(" where _rowid_ = " + row.rowId() + ";\n");
      }
    }
    rows.stream().filter(row -> !row.after().isEmpty()).forEach(row -> script.append(insert(row)));
    for (Schema schema : session.internal().getDatabase().getAllSchemasNoMeta()) {
      schema.getAllSequences().forEach(sequence -> appendRestart(sequence, script));
    }
    return script.toString();
  }

  /** Must follow a change of the schema, which may have restarted or replaced a sequence. */
  void forgetSequences() {
    loggedSequences.clear();
  }

  private static String insert(RowChange row) {
    StringJoiner columns = new StringJoiner(", ").add("_rowid_");
    StringJoiner values = new StringJoiner(", ").add(String.valueOf(row.rowId()));
    for (Column column : row.table().getColumns()) {
      if (!column.isGenerated()) {
        columns.add(column.getSQL(FLAGS));
        values.add(row.after().get(column.getColumnId()).getSQL(FLAGS));
      }
    }
    String target = row.table().getSQL(FLAGS) + " (" + columns + ")";
    return "insert into " + target + " overriding system value values (" + values + ");\n";
  }

  private void appendRestart(Sequence sequence, StringBuilder script) {
    String name = sequence.getSQL(FLAGS);
    Long logged = loggedSequences.put(name, sequence.getBaseValue());
    if (logged == null || logged != sequence.getBaseValue()) {
      script.append("alter sequence " + name + " restart with " + sequence.getBaseValue() + ";\n");
    }
  }
}
