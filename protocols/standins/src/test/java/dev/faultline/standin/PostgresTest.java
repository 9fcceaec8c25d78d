package dev.faultline.standin;

import static dev.faultline.standin.StandInRuns.client;
import static dev.faultline.standin.StandInRuns.finalCheck;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.faultline.check.Verdict;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class PostgresTest {
  static final String URL = "jdbc:postgresql://n1/test?user=test";

  @Test
  void answersAsPostgresqlDoesExceptWhereTheTranscriptSaysSo() {
    Scenarios.runPassing(StandInRuns.of(Postgres.class, finalCheck(Transcript.class)));
  }

  @Test
  void commitsAreAtomicAndDurableAndAPoolRecovers() {
    RunResult result = Scenarios.runPassing(underFaults(1));

    assertThat(result.faults()).hasSizeGreaterThan(5);
  }

  @Test
  @Tag("nightly")
  void commitsAreAtomicAndDurableUnderOtherSeeds() {
    for (int seed = 2; seed <= 30; seed++) {
      Scenarios.runPassing(underFaults(seed));
    }
  }

  @Test
  void anErrorInAScriptNamesTheStatementAndTheStandInsLimits() {
    Scenario scenario =
        StandInRuns.of(
            Postgres.class,
            "system.config.args=[/a.sql]",
            "system.config.files={/a.sql: 'select * from pg_locks'}",
            "system.config.restartAfter=1s");

    RunResult result = Scenarios.run(scenario);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.notes().diagnosis())
        .contains("/a.sql: 42P01: Table \"pg_locks\" not found")
        .contains("in: select * from pg_locks HINT: The real server may accept this");
  }

  @Test
  void aFailureCitesTheStatementsThatTheStandInRefused() {
    Scenario scenario = StandInRuns.of(Postgres.class, finalCheck(NeedsAdvisoryLocks.class));

    RunResult result = Scenarios.run(scenario);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.notes().diagnosis().lines())
        .satisfiesExactly(
            heading -> assertThat(heading).startsWith("the stand-in on n1 refused a request at "),
            statement -> assertThat(statement).isEqualTo("  select pg_advisory_lock(1)"),
            error -> assertThat(error).startsWith("  42883: Function"),
            remedy -> assertThat(remedy).contains("the real server", "postgres: { database:"),
            heading -> assertThat(heading).startsWith("the failure ("),
            failure -> assertThat(failure).isNotBlank());
  }

  @Test
  void aRunWithoutProgressCitesThemFirst() {
    Scenario withoutSchema =
        StandInRuns.of(
            Postgres.class,
            client(Adapter.class),
            "recovery=false",
            "workload={service: kv, clients: 1, rate: 5/s, timeout: 2s, mix: {get: 100%}}");

    assertThat(Scenarios.run(withoutSchema).notes().diagnosis())
        .startsWith("the stand-in on n1 refused")
        .containsOnlyOnce("\n  select value from entries where key = $1\n");
  }

  private static Scenario underFaults(int seed) {
    return StandInRuns.of(
        Postgres.class,
        Scenarios.prepend(
            "system.config.args=[dev/faultline/standin/schema.sql]", loadAndFaults(seed)));
  }

  static String[] loadAndFaults(int seed) {
    return new String[] {
      "seed=" + seed,
      "duration=12s",
      client(Adapter.class),
      finalCheck(Consistent.class),
      "workload={service: kv, clients: 3, rate: 30/s, timeout: 2s, keys: {count: 3},"
          + " mix: {get: 50%, append: 50%}}",
      "disk={sync: 20ms, damage: 100%}",
      """
      faults=[
        {each: {disk: before-sync, chance: 20%}, from: 1s, until: 5s, for: 200ms, crash: {target: n1}},
        {at: 6s, for: 300ms, disk: {target: n1, fail: true}},
        {at: 8s, for: 200ms, crash: {target: n1}},
        {every: 500ms, from: 9s, reset: {to: n1}},
        {at: 11s, for: 200ms, kill: {target: n1}}]\
      """
    };
  }

  public record Transcript(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws Exception {
      List<String> differences = SqlTranscript.compare(URL, false);
      assert differences.isEmpty() : differences;
    }
  }

  public record NeedsAdvisoryLocks(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws SQLException {
      try (Connection connection = DriverManager.getConnection(URL)) {
        for (String value : List.of("1 / 0", "pg_advisory_lock(1)", "pg_advisory_lock(2)")) {
          try {
            query(connection, "select " + value);
          } catch (SQLException e) {
            System.out.println("ERROR " + e);
          }
        }
      }
      throw new AssertionError("the job never ran");
    }
  }

  /** Each append also inserts an audit row, in the same transaction. */
  public static final class Adapter implements ClientAdapter<KvOperation, KvResult> {
    private final HikariDataSource pool = new HikariDataSource();

    public Adapter(List<String> servers) {
      pool.setJdbcUrl(URL + "&socketTimeout=1&connectTimeout=1");
      pool.setMaximumPoolSize(1);
      pool.setInitializationFailTimeout(-1);
    }

    @Override
    public KvResult invoke(KvOperation operation) throws SQLException {
      try (Connection connection = pool.getConnection()) {
        if (!(operation instanceof KvOperation.Append append)) {
          return new KvResult.Found(
              query(connection, "select value from entries where key = ?", operation.key()));
        }
        connection.setAutoCommit(false);
        query(
            connection,
            "insert into entries as e (key, value) values (?, ?) on conflict (key)"
                + " do update set value = e.value || excluded.value returning key",
            append.key(),
            append.value());
        query(
            connection,
            "insert into audit (key, value) values (?, ?) returning id",
            append.key(),
            append.value());
        connection.commit();
        return new KvResult.Written();
      }
    }
  }

  /** The audit rows, in the order of their generated ids, add up to the values. */
  public record Consistent(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws SQLException {
      try (Connection connection = DriverManager.getConnection(URL)) {
        String audited = "select string_agg(value, '' order by key, id) from audit";
        String stored = "select string_agg(value, '' order by key) from entries";
        assert query(connection, audited).orElseThrow().equals(query(connection, stored).get());
        assert query(connection, "select id from audit group by id having count(*) > 1").isEmpty();
      }
    }
  }

  static Optional<String> query(Connection connection, String sql, String... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      ResultSet found = statement.executeQuery();
      return found.next() ? Optional.of(found.getString(1)) : Optional.empty();
    }
  }
}
