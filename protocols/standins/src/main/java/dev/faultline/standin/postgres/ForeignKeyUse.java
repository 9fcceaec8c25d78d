package dev.faultline.standin.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintReferential;
import org.h2.table.IndexColumn;
import org.h2.value.Value;

/**
 * The parent keys that a transaction has newly referenced, and those that it has removed. H2 checks
 * foreign keys only against committed rows, so two transactions could leave an orphan.
 */
record ForeignKeyUse(Set<ParentKey> referenced, Set<ParentKey> removed) {

  record ParentKey(String constraint, List<String> values) {}

  static ForeignKeyUse of(H2Session session) throws SQLException {
    ForeignKeyUse use = new ForeignKeyUse(new HashSet<>(), new HashSet<>());
    List<ConstraintReferential> keys =
        session.internal().getDatabase().getAllSchemasNoMeta().stream()
            .flatMap(schema -> schema.getAllConstraints().stream())
            .filter(ConstraintReferential.class::isInstance)
            .map(ConstraintReferential.class::cast)
            .toList();
    for (RowChange row : keys.isEmpty() ? List.<RowChange>of() : RowChange.allOf(session)) {
      for (ConstraintReferential key : keys) {
        if (key.getTable() == row.table()) {
          addIfDifferent(use.referenced, key, key.getColumns(), row.after(), row.before());
        }
        if (key.getRefTable() == row.table()) {
          addIfDifferent(use.removed, key, key.getRefColumns(), row.before(), row.after());
        }
      }
    }
    return use;
  }

  boolean isEmpty() {
    return referenced.isEmpty() && removed.isEmpty();
  }

  boolean conflictsWith(ForeignKeyUse other) {
    return !Collections.disjoint(referenced, other.removed)
        || !Collections.disjoint(removed, other.referenced);
  }

  private static void addIfDifferent(
      Set<ParentKey> keys,
      Constraint constraint,
      IndexColumn[] columns,
      List<Value> row,
      List<Value> otherVersion) {
    List<String> values = project(row, columns);
    if (!values.isEmpty() && !values.equals(project(otherVersion, columns))) {
      keys.add(new ParentKey(constraint.getName(), values));
    }
  }

  /** Returns texts, because an integer can refer to a bigint. A key with a null is empty. */
  private static List<String> project(List<Value> row, IndexColumn[] columns) {
    List<String> values = new ArrayList<>();
    for (IndexColumn each : columns) {
      String value = row.isEmpty() ? null : row.get(each.column.getColumnId()).getString();
      if (value == null) {
        return List.of();
      }
      values.add(value);
    }
    return values;
  }
}
