package dev.faultline.standin.postgres;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintReferential;
import org.h2.constraint.ConstraintUnique;
import org.h2.engine.SessionLocal;
import org.h2.schema.Schema;
import org.h2.schema.SchemaObject;
import org.h2.schema.Sequence;
import org.h2.table.Column;
import org.h2.table.IndexColumn;
import org.h2.table.Table;

/**
 * Gives unnamed constraints and the sequences of identity columns the names that PostgreSQL would.
 * Migrations, mappings and error handlers use them, and those of H2 can differ after a restart.
 */
final class DefaultNames {
  private DefaultNames() {}

  /** Must follow each change of the schema. */
  static void assign(H2Session session) {
    SessionLocal h2 = session.internal();
    for (Schema schema : h2.getDatabase().getAllSchemasNoMeta()) {
      for (Table table : List.copyOf(schema.getAllTablesAndViews(null))) {
        for (Column column : table.getColumns()) {
          Sequence sequence = column.getSequence();
          if (sequence != null && sequence.getName().startsWith("SYSTEM_SEQUENCE_")) {
            String name = table.getName() + "_" + column.getName() + "_seq";
            rename(h2, sequence, name, each -> schema.findSequence(each) == null);
          }
        }
        for (Constraint constraint : constraints(table)) {
          if (constraint.getTable() == table && constraint.getName().startsWith("CONSTRAINT_")) {
            String name = table.getName() + suffix(constraint);
            rename(h2, constraint, name, each -> schema.findConstraint(h2, each) == null);
          }
        }
      }
    }
    h2.commit(true);
  }

  private static List<Constraint> constraints(Table table) {
    return table.getChildren().stream()
        .filter(Constraint.class::isInstance)
        .map(Constraint.class::cast)
        .toList();
  }

  private static String suffix(Constraint constraint) {
    if (constraint.getConstraintType() == Constraint.Type.PRIMARY_KEY) {
      return "_pkey";
    }
    return switch (constraint) {
      case ConstraintUnique unique -> names(unique.getColumns()) + "_key";
      case ConstraintReferential key -> names(key.getColumns()) + "_fkey";
      default -> {
        Collection<Column> columns = constraint.getReferencedColumns(constraint.getTable());
        yield (columns.size() == 1 ? "_" + columns.iterator().next().getName() : "") + "_check";
      }
    };
  }

  private static String names(IndexColumn[] columns) {
    return Stream.of(columns)
        .map(each -> "_" + each.column.getName())
        .collect(Collectors.joining());
  }

  private static void rename(
      SessionLocal h2, SchemaObject object, String name, Predicate<String> isFree) {
    String free = name;
    for (int number = 1; !isFree.test(free); number++) {
      free = name + number;
    }
    h2.getDatabase().renameSchemaObject(h2, object, free);
  }
}
