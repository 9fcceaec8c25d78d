package dev.faultline.standin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.InputStream;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.util.PGobject;
import org.postgresql.util.PSQLException;

/**
 * Compares a server's answers through PostgreSQL's driver with {@code transcript.txt}. Its argument
 * is a JDBC URL. With a second argument, it expects the answers of the real PostgreSQL.
 */
public final class SqlTranscript {
  private static final Pattern STEP =
      Pattern.compile("(\\w):\\s*(.*?)(?:\\s*=> (.*?)(?: \\| real: (.*))?)?");

  private final String url;
  private final Map<String, Connection> connections = new HashMap<>();
  private final Map<String, FutureTask<String>> latest = new HashMap<>();
  private final List<String> differences = new ArrayList<>();

  private SqlTranscript(String url) {
    this.url = url;
  }

  public static void main(String[] args) throws Exception {
    List<String> differences = compare(args[0], args.length > 1);
    differences.forEach(System.out::println);
    System.exit(differences.isEmpty() ? 0 : 1);
  }

  static List<String> compare(String url, boolean isReal) throws Exception {
    SqlTranscript transcript = new SqlTranscript(url);
    try (InputStream in = SqlTranscript.class.getResourceAsStream("transcript.txt")) {
      List<String> lines = new String(in.readAllBytes(), UTF_8).lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
          transcript.step(i + 1, lines.get(i), isReal);
        }
      }
    }
    transcript.values();
    transcript.driverFeatures();
    return transcript.differences;
  }

  private void step(int number, String line, boolean isReal) throws Exception {
    Matcher step = STEP.matcher(line);
    if (!step.matches()) {
      throw new AssertionError("line " + number + " is no step");
    }
    String client = step.group(1);
    if (!connections.containsKey(client)) {
      connections.put(client, DriverManager.getConnection(url));
    }
    if (step.group(2).equals("disconnect")) {
      connections.remove(client).abort(Runnable::run);
      return;
    }
    if (!step.group(2).isEmpty()) {
      Connection connection = connections.get(client);
      latest.put(client, new FutureTask<>(() -> answer(connection, step.group(2))));
      new Thread(latest.get(client)).start();
    }
    String expected = isReal && step.group(4) != null ? step.group(4) : step.group(3);
    String actual;
    try {
      actual = latest.get(client).get("waits".equals(expected) ? 200 : 5000, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      actual = "waits";
    }
    if (expected == null ? actual.matches("waits|error.*") : !actual.equals(expected)) {
      differences.add("line " + number + ", " + line + ", got " + actual);
    }
  }

  private static String answer(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql)
          ? rows(statement.getResultSet())
          : String.valueOf(statement.getUpdateCount());
    } catch (SQLException e) {
      return "error " + e.getSQLState();
    }
  }

  private static String rows(ResultSet found) throws SQLException {
    StringJoiner rows = new StringJoiner("; ", "[", "]");
    while (found.next()) {
      StringJoiner row = new StringJoiner(", ");
      for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
        row.add(found.getString(i));
      }
      rows.add(row.toString());
    }
    return rows.toString();
  }

  /** The driver switches from text to binary formats after five executions. */
  private void values() throws SQLException {
    PGobject json = new PGobject();
    json.setType("jsonb");
    json.setValue("{\"a\": 1}");
    try (Connection connection = DriverManager.getConnection(url)) {
      roundTrip(connection, "boolean", true, false);
      roundTrip(connection, "integer", -7, Integer.MAX_VALUE);
      roundTrip(connection, "bigint", Long.MIN_VALUE);
      roundTrip(connection, "real", 1.5f);
      roundTrip(connection, "double precision", -1e-300);
      roundTrip(connection, "text", "", "it's \\ é \"ü\"");
      roundTrip(connection, "bytea", new byte[] {0, -1, 92});
      roundTrip(connection, "uuid", new UUID(-1, 42));
      roundTrip(connection, "numeric(12, 2)", new BigDecimal("0.00"), new BigDecimal("-120000.50"));
      roundTrip(connection, "numeric(12, 9)", new BigDecimal("0.000001230"));
      roundTrip(connection, "date", LocalDate.of(1999, 12, 31));
      roundTrip(connection, "date", java.sql.Date.valueOf("2031-02-03"));
      roundTrip(connection, "time(6)", LocalTime.of(23, 0, 0, 1000));
      roundTrip(connection, "timestamp", LocalDateTime.of(1970, 1, 1, 0, 0));
      roundTrip(connection, "timestamp", Timestamp.valueOf("2031-02-03 04:05:06.789"));
      roundTrip(connection, "timestamptz", OffsetDateTime.parse("2031-02-03T04:05:06.000007Z"));
      roundTrip(connection, "bigint[]", connection.createArrayOf("int8", new Long[] {1L, null}));
      roundTrip(connection, "text[]", connection.createArrayOf("text", new String[] {"a,\"", ""}));
      roundTrip(connection, "jsonb", json);
    }
  }

  private void roundTrip(Connection connection, String type, Object... values) throws SQLException {
    answer(
        connection, "drop table if exists v; create table v (id int primary key, x " + type + ")");
    String upsert =
        "insert into v (id, x) values (1, ?) on conflict (id) do update set x = excluded.x";
    try (PreparedStatement write = connection.prepareStatement(upsert);
        PreparedStatement read =
            connection.prepareStatement("select x from v where x is not distinct from ?")) {
      for (int i = 0; i < 8; i++) {
        Object value = values[i % values.length];
        write.setObject(1, value);
        write.executeUpdate();
        read.setObject(1, value);
        ResultSet found = read.executeQuery();
        Object actual =
            !found.next()
                ? "no row"
                : value instanceof byte[] || value instanceof Array || value instanceof PGobject
                    ? found.getObject(1)
                    : found.getObject(1, value.getClass());
        expect(type, text(actual), text(value));
      }
      write.setNull(1, Types.NULL);
      write.executeUpdate();
      expect(type, answer(connection, "select x from v"), "[null]");
    } catch (SQLException e) {
      differences.add(type + ": " + e);
    }
  }

  private static String text(Object value) throws SQLException {
    return Arrays.deepToString(new Object[] {value instanceof Array all ? all.getArray() : value});
  }

  private void driverFeatures() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Connection other = DriverManager.getConnection(url)) {
      answer(connection, "drop table if exists d; create table d (id bigserial, n int unique)");
      PreparedStatement insert =
          connection.prepareStatement(
              "insert into d (n) values (?)", Statement.RETURN_GENERATED_KEYS);
      for (int n : List.of(10, 20, 30)) {
        insert.setInt(1, n);
        insert.addBatch();
      }
      expect("batch", Arrays.toString(insert.executeBatch()), "[1, 1, 1]");
      expect("generated keys", rows(insert.getGeneratedKeys()), "[1, 10; 2, 20; 3, 30]");

      expect("unique key", violated(connection, "insert into d (n) values (10)"), "d_n_key");
      expect("primary key", violated(connection, "insert into t (id) values ('x')"), "t_pkey");
      expect("check", violated(connection, "update t set n = -1"), "t_n_check");
      expect(
          "foreign key", violated(connection, "update child set parent = ''"), "child_parent_fkey");
      ResultSet sums =
          connection.createStatement().executeQuery("select count(*), sum(d.n)::int from d");
      sums.next();
      expect("labels", List.of(sums.getInt("count"), sums.getInt("sum")), List.of(3, 60));
      PreparedStatement day = connection.prepareStatement("select extract(day from ?)");
      day.setObject(1, OffsetDateTime.parse("2031-02-03T00:00+13:00"));
      expect("offset", rows(day.executeQuery()), "[2]");
      expectOrRefused(
          connection,
          "select (timestamptz '2031-01-01 23:30Z' at time zone ?)::date",
          "CET",
          "[2031-01-02]");
      expectOrRefused(connection, "select cardinality(?::text[])", "{a,b}", "[2]");

      connection.setAutoCommit(false);
      PreparedStatement select =
          connection.prepareStatement(
              "select n from d where n = any(?) order by n limit ? for update");
      select.setArray(1, connection.createArrayOf("int4", new Integer[] {10, 20, 30}));
      select.setInt(2, 5);
      select.setFetchSize(2);
      expect("cursor", rows(select.executeQuery()), "[10; 20; 30]");

      try (Statement blocked = other.createStatement()) {
        blocked.setQueryTimeout(1);
        differences.add("no query timeout after " + blocked.executeUpdate("delete from d"));
      } catch (SQLException e) {
        expect("query timeout", e.getSQLState(), "57014");
      }
      connection.rollback();
      other.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      expect("isolation", other.getTransactionIsolation(), Connection.TRANSACTION_SERIALIZABLE);
      DatabaseMetaData metadata = connection.getMetaData();
      expect(
          "default",
          metadata.getDefaultTransactionIsolation(),
          Connection.TRANSACTION_READ_COMMITTED);
      expect("keywords", metadata.getSQLKeywords().contains("limit"), true);
      expect("validation", other.isValid(5), true);
    }
  }

  private void expectOrRefused(Connection connection, String sql, String parameter, String rows) {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      query.setString(1, parameter);
      expect(sql, rows(query.executeQuery()), rows);
    } catch (SQLException e) {
      expect(sql, e.getSQLState(), "0A000");
    }
  }

  /** Returns the constraint that the error names, both in its field and in its text. */
  private static String violated(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return "none in " + statement.executeUpdate(sql) + " rows";
    } catch (PSQLException e) {
      String name = e.getServerErrorMessage().getConstraint();
      return e.getMessage().contains(" constraint \"" + name + '"') ? name : e.getMessage();
    }
  }

  private void expect(String subject, Object actual, Object expected) {
    if (!actual.equals(expected)) {
      differences.add(subject + ": expected " + expected + ", got " + actual);
    }
  }
}
