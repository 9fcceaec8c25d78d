package dev.faultline.standin.postgres;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.tx.Transaction;
import org.h2.schema.Schema;
import org.jspecify.annotations.Nullable;

/** A connection to the embedded H2. Callers hold the monitor of the {@link Database}. */
final class H2Session {

  /** The types of a statement's parameters and results. */
  record Description(List<DataType> parameters, List<Result.Column> columns) {}

  private final JdbcConnection connection;

  H2Session(JdbcConnection connection) throws SQLException {
    this.connection = connection;
    connection.setAutoCommit(false);
  }

  Connection jdbc() {
    return connection;
  }

  SessionLocal internal() {
    return (SessionLocal) connection.getSession();
  }

  boolean holdsLocks() {
    return internal().hasPendingTransaction() || !internal().getLocks().isEmpty();
  }

  /** Executes a script, and returns whether it has a result. */
  boolean execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      return statement.execute(sql);
    }
  }

  /** Makes a schema the current one, and returns whether it exists. */
  boolean selectSchema(String name) {
    Schema schema = internal().getDatabase().findSchema(name);
    if (schema != null && !name.equals(internal().getCurrentSchemaName())) {
      internal().setCurrentSchema(schema);
    }
    return schema != null;
  }

  /**
   * After a rollback to a savepoint, H2 marks the transaction so that its waiters try again. The
   * mark stays, so they would spin without a timeout, and here also keep the holder from running.
   */
  void clearRollbackMark() {
    if (!internal().hasPendingTransaction()) {
      return;
    }
    try {
      Field state = Transaction.class.getDeclaredField("statusAndLogId");
      Method compose =
          Transaction.class.getDeclaredMethod("composeState", int.class, long.class, boolean.class);
      state.setAccessible(true);
      compose.setAccessible(true);
      long mark = (Long) compose.invoke(null, 0, 0L, true);
      ((AtomicLong) state.get(internal().getTransaction())).updateAndGet(bits -> bits & ~mark);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of H2 is not supported", e);
    }
  }

  Description describe(Command.Manipulation command) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(command.sql())) {
      ParameterMetaData metadata = statement.getParameterMetaData();
      List<DataType> parameters = new ArrayList<>();
      for (int i = 1; i <= metadata.getParameterCount(); i++) {
        parameters.add(DataType.ofH2(metadata.getParameterTypeName(i)));
      }
      return new Description(parameters, columns(command, statement.getMetaData()));
    }
  }

  Result execute(Command.Manipulation command, List<@Nullable Object> parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(command.sql())) {
      for (int i = 0; i < parameters.size(); i++) {
        statement.setObject(i + 1, parameters.get(i));
      }
      if (!statement.execute()) {
        return Result.of(command.tag() + " " + statement.getLargeUpdateCount());
      }
      ResultSet found = statement.getResultSet();
      List<Result.Column> columns = columns(command, found.getMetaData());
      List<List<@Nullable Object>> rows = new ArrayList<>();
      while (found.next()) {
        List<@Nullable Object> row = new ArrayList<>();
        for (Result.Column column : columns) {
          row.add(column.type().read(found, row.size() + 1));
        }
        rows.add(row);
      }
      return new Result(columns, rows, command.tag() + " " + rows.size());
    }
  }

  private static List<Result.Column> columns(
      Command.Manipulation command, @Nullable ResultSetMetaData metadata) throws SQLException {
    List<Result.Column> columns = new ArrayList<>();
    for (int i = 1; metadata != null && i <= metadata.getColumnCount(); i++) {
      DataType type = DataType.ofH2(metadata.getColumnTypeName(i));
      columns.add(new Result.Column(metadata.getColumnLabel(i), type));
    }
    return ColumnLabels.apply(command.labels(), columns);
  }
}
