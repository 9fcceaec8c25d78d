package dev.faultline.standin.postgres;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.h2.jdbc.JdbcResultSet;
import org.h2.mvstore.tx.TransactionStore;
import org.h2.result.Row;
import org.h2.table.Table;
import org.h2.util.HasSQL;
import org.h2.value.Value;

/**
 * A row that an open transaction has changed or locked.
 *
 * @param before its values before the transaction, or none if it is new
 * @param after its values now, or none if it is deleted
 */
record RowChange(Table table, long rowId, List<Value> before, List<Value> after) {

  private record Key(Table table, long rowId) {}

  /** Reads H2's undo log, which lists the newest change first and also has index entries. */
  static List<RowChange> allOf(H2Session session) throws SQLException {
    Map<Key, List<Value>> oldest = new LinkedHashMap<>();
    if (session.internal().hasPendingTransaction()) {
      Iterator<TransactionStore.Change> undo = session.internal().getTransaction().getChanges(0);
      while (undo.hasNext()) {
        TransactionStore.Change entry = undo.next();
        Table table = session.internal().getDatabase().getStore().getTable(entry.mapName);
        if (table != null && !table.isTemporary() && entry.key instanceof Long rowId) {
          List<Value> values =
              entry.value instanceof Row row ? List.of(row.getValueList()) : List.of();
          oldest.put(new Key(table, rowId), values);
        }
      }
    }
    List<RowChange> changes = new ArrayList<>();
    for (Map.Entry<Key, List<Value>> each : oldest.entrySet()) {
      Key key = each.getKey();
      changes.add(new RowChange(key.table(), key.rowId(), each.getValue(), read(session, key)));
    }
    return changes;
  }

  private static List<Value> read(H2Session session, Key key) throws SQLException {
    String table = key.table().getSQL(HasSQL.DEFAULT_SQL_FLAGS);
    try (PreparedStatement select =
        session.jdbc().prepareStatement("select * from " + table + " where _rowid_ = ?")) {
      select.setLong(1, key.rowId());
      JdbcResultSet found = select.executeQuery().unwrap(JdbcResultSet.class);
      List<Value> values = new ArrayList<>();
      int count = found.next() ? key.table().getColumns().length : 0;
      for (int column = 1; column <= count; column++) {
        values.add(found.getInternal(column));
      }
      return values;
    }
  }
}
