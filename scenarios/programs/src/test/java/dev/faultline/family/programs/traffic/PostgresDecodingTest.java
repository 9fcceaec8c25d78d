package dev.faultline.family.programs.traffic;

import static dev.faultline.family.programs.traffic.FakeConnection.damage;
import static dev.faultline.family.programs.traffic.PostgresMessages.EXECUTE;
import static dev.faultline.family.programs.traffic.PostgresMessages.IDLE;
import static dev.faultline.family.programs.traffic.PostgresMessages.IN_TRANSACTION;
import static dev.faultline.family.programs.traffic.PostgresMessages.SSL_REQUEST;
import static dev.faultline.family.programs.traffic.PostgresMessages.START_UP;
import static dev.faultline.family.programs.traffic.PostgresMessages.SYNC;
import static dev.faultline.family.programs.traffic.PostgresMessages.bind;
import static dev.faultline.family.programs.traffic.PostgresMessages.complete;
import static dev.faultline.family.programs.traffic.PostgresMessages.error;
import static dev.faultline.family.programs.traffic.PostgresMessages.hex;
import static dev.faultline.family.programs.traffic.PostgresMessages.int32;
import static dev.faultline.family.programs.traffic.PostgresMessages.message;
import static dev.faultline.family.programs.traffic.PostgresMessages.parse;
import static dev.faultline.family.programs.traffic.PostgresMessages.query;
import static dev.faultline.family.programs.traffic.PostgresMessages.types;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresDecodingTest {
  private static final String UPDATE = "UPDATE jobs SET owner = $2 WHERE id = $1";

  private final FakeConnection connection = loggedIn();

  private static FakeConnection loggedIn() {
    FakeConnection connection = new FakeConnection();
    connection.client(START_UP);
    connection.server(message("R", int32(0)), IDLE);
    return connection;
  }

  @Test
  void aLoginShowsNoPassword() {
    FakeConnection login = new FakeConnection();

    assertThat(login.client(SSL_REQUEST)).isEqualTo("request for encryption");
    assertThat(login.server("N")).isEqualTo("no encryption");
    assertThat(login.client(START_UP)).isEqualTo("login user=app database=shop");
    assertThat(login.server(message("R", int32(3)))).isEqualTo("request for a password");
    assertThat(login.client("p", int32(12))).isEqualTo("5 bytes");
    assertThat(login.client("hunter2\0")).isEqualTo("password ***");
    assertThat(login.server(message("R", int32(0)), IDLE)).isEqualTo("login -> ok");
  }

  @Test
  void tlsStaysUndecoded() {
    FakeConnection tls = new FakeConnection();
    tls.client(SSL_REQUEST);

    assertThat(tls.server("S")).endsWith("bytes=1, text=S]");
    assertThat(tls.client(query("SELECT 1"))).startsWith("Data[socket=");
  }

  @Test
  void aSimpleQueryHasAResultForEachStatement() {
    assertThat(connection.client(query("delete from a; -- it's all\n  select 'a  $1' from b")))
        .isEqualTo("delete from a; select 'a  $1' from b");
    assertThat(connection.server(complete("DELETE 3"), complete("SELECT 1"), IDLE))
        .isEqualTo("DELETE a -> 3 rows, 1 row");
  }

  @Test
  void aNamedStatementIsKnownUntilItIsClosed() {
    connection.client(parse("S_1", UPDATE, 23, 1043), bind("S_1", 0, "1", "a"), EXECUTE, SYNC);

    assertThat(connection.client(bind("S_1", 0, "7", "o'" + hex("c3a9")), EXECUTE, SYNC))
        .isEqualTo("UPDATE jobs SET owner = 'o''é' WHERE id = 7");
    assertThat(connection.client(bind("S_1", 0, "8", "NULL"), EXECUTE, SYNC))
        .isEqualTo("UPDATE jobs SET owner = NULL WHERE id = 8");
    assertThat(connection.client(message("C", "SS_1\0"), bind("S_1", 0), EXECUTE))
        .contains("unknown statement");
  }

  @Test
  void theServerMayStateTheTypes() {
    assertThat(connection.client(parse("s", UPDATE), message("D", "Ss\0"), SYNC))
        .isEqualTo("prepare " + UPDATE);
    connection.server(message("1"), message("t", types(23, 25)), message("n"), IDLE);

    assertThat(connection.client(bind("s", 1, int32(7), "n1"), EXECUTE))
        .isEqualTo("UPDATE jobs SET owner = 'n1' WHERE id = 7");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          16   | 01                               | true
          21   | fffe                             | -2
          20   | 0000000100000000                 | 4294967296
          700  | 3fc00000                         | 1.5
          701  | bff8000000000000                 | -1.5
          1700 | 0002000040000002000c0d48         | -12.34
          1082 | 00000001                         | '2000-01-02'
          1114 | 000000000016e360                 | '2000-01-01 00:00:01.5'
          1184 | 7fffffffffffffff                 | 'infinity'
          2950 | 00000000000000010000000000000002 | '00000000-0000-0001-0000-000000000002'
          3802 | 017b7d                           | '{}'
          17   | cafe                             | '\\xcafe'
          23   | 01                               | \\x01
          1007 | 00000001000000010000001700000002000000010000000400000005ffffffff | '{5,NULL}'
          """)
  void binaryParametersBecomeLiterals(int type, String bytes, String literal) {
    assertThat(connection.client(parse("", "SELECT $1", type), bind("", 1, hex(bytes)), EXECUTE))
        .isEqualTo("SELECT " + literal);
  }

  @Test
  void messagesMayBeSplitAnywhere() {
    (parse("", UPDATE, 23) + bind("", 0, "7", "n1") + EXECUTE + SYNC)
        .chars()
        .forEach(each -> connection.client(Character.toString(each)));
    (message("1") + message("2") + complete("UPDATE 1") + IDLE)
        .chars()
        .forEach(each -> connection.server(Character.toString(each)));

    assertThat(connection.sentences())
        .containsExactly("UPDATE jobs SET owner = 'n1' WHERE id = 7 -> 1 row");
  }

  @Test
  void anErrorRollsBackItsBatchAndSkipsTheRest() {
    String insert = bind("", 0, "a") + EXECUTE;
    connection.client(parse("", "INSERT INTO t VALUES ($1)"), insert.repeat(3), SYNC, insert, SYNC);
    connection.server(complete("INSERT 0 1"), error("23505", "duplicate key"), IDLE);
    connection.server(complete("INSERT 0 1"), IDLE);

    assertThat(connection.sentences())
        .map(sentence -> sentence.replace("INSERT INTO t VALUES ('a') -> ", ""))
        .containsExactly(
            "1 row; its transaction is rolled back at 0.000 s",
            "ERROR 23505: duplicate key",
            "skipped",
            "1 row");
  }

  @Test
  void aStatementLearnsHowItsTransactionEnds() {
    connection.client(query("BEGIN"), query("DELETE FROM t"), query("SAVEPOINT s"));
    connection.client(query("DELETE FROM u"), query("ROLLBACK TO SAVEPOINT s"));
    for (String tag : new String[] {"BEGIN", "DELETE 2", "SAVEPOINT", "DELETE 1", "ROLLBACK"}) {
      connection.server(complete(tag), IN_TRANSACTION);
    }
    assertThat(connection.sentences().getFirst())
        .endsWith("no commit of its transaction is confirmed");

    connection.passMillis(1500);
    connection.client(query("COMMIT"));
    assertThat(connection.server(complete("COMMIT"), IDLE)).isEqualTo("COMMIT -> committed");
    assertThat(connection.sentences().getFirst()).endsWith("its transaction commits at 1.500 s");
    assertThat(connection.sentences())
        .anyMatch(each -> each.matches(".*DELETE FROM u.*rolled back to a savepoint.*"));
  }

  @Test
  void aReleasedSavepointNoLongerHidesAnEarlierOneOfItsName() {
    for (String sql :
        "BEGIN;SAVEPOINT s;DELETE FROM t;SAVEPOINT s;DELETE FROM u;RELEASE s;ROLLBACK TO s;COMMIT"
            .split(";", -1)) {
      connection.client(query(sql));
      connection.server(
          complete(sql.replaceAll(" .*", "").replace("DELETE", "DELETE 1")), IN_TRANSACTION);
    }

    assertThat(connection.sentences())
        .filteredOn(each -> each.contains("DELETE FROM"))
        .hasSize(2)
        .allMatch(each -> each.contains("rolled back to a savepoint"));
  }

  private void exchange(String sql, String tag, String ready) {
    connection.client(query(sql));
    connection.server(complete(tag), ready);
    connection.passMillis(1000);
  }

  @ParameterizedTest
  @CsvSource({
    "COMMIT PREPARED, a, commits at 3.000 s, true",
    "ROLLBACK PREPARED, a, is rolled back at 3.000 s, false",
    "COMMIT PREPARED, b, no commit or rollback is confirmed, true"
  })
  void anyConnectionMayEndAPreparedTransaction(
      String command, String id, String ending, boolean hasChangedRows) {
    exchange("BEGIN", "BEGIN", IN_TRANSACTION);
    exchange("DELETE FROM t", "DELETE 1", IN_TRANSACTION);
    exchange("prepare transaction 'a'", "PREPARE TRANSACTION", IDLE);
    connection.reconnectFrom("n1");
    connection.client(START_UP);
    connection.server(IDLE);
    exchange(command + " '" + id + "'", command, IDLE);

    assertThat(connection.sentences().getFirst())
        .isEqualTo("DELETE FROM t -> 1 row; its transaction is prepared at 2.000 s, and " + ending);
    assertThat(connection.exchanges().getFirst().hasChangedRows()).isEqualTo(hasChangedRows);
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMMIT", "ROLLBACK"})
  void aChainedTransactionIsNoAutocommit(String command) {
    exchange("BEGIN", "BEGIN", IN_TRANSACTION);
    exchange(command + " AND CHAIN", command, IN_TRANSACTION);
    exchange("DELETE FROM t", "DELETE 1", IN_TRANSACTION);

    assertThat(connection.sentences().getLast())
        .isEqualTo("DELETE FROM t -> 1 row; no commit of its transaction is confirmed");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true", "false, true"})
  void aSyncDuringCopyInGetsNoAnswer(boolean syncsAfterExecute, boolean isPipelined) {
    String copy = parse("", "COPY t FROM STDIN") + bind("", 0) + EXECUTE;
    String data = message("d", "1\n") + message("c") + SYNC;
    connection.client(copy, syncsAfterExecute ? SYNC : "", isPipelined ? data : "");
    connection.server(message("1"), message("2"), message("G"));
    connection.client(isPipelined ? "" : data, query("SELECT 1/0"), query("SELECT 1"));
    connection.server(complete("COPY 1"), IDLE, error("22012", "division by zero"), IDLE);
    connection.server(complete("SELECT 1"), IDLE);

    assertThat(connection.sentences())
        .containsExactly(
            "COPY t FROM STDIN -> 1 row",
            "SELECT 1/0 -> ERROR 22012: division by zero",
            "SELECT 1 -> 1 row");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClientThatClosesBeforeTheAnswerNeverLearnsOfItsCommit(boolean isAnswerLost) {
    exchange("BEGIN", "BEGIN", IN_TRANSACTION);
    exchange("DELETE FROM t", "DELETE 1", IN_TRANSACTION);
    connection.client(query("COMMIT"));
    if (isAnswerLost) {
      connection.loseAnswer(complete("COMMIT"), IDLE);
    }
    connection.passMillis(1000);
    connection.closeClient();
    if (!isAnswerLost) {
      assertThat(connection.sentences())
          .endsWith("COMMIT -> no answer; n1 closed the connection at 3.000 s");
      connection.server(complete("COMMIT"), IDLE);
    }

    assertThat(connection.sentences())
        .hasSize(2)
        .allSatisfy(each ->
            assertThat(each)
                .contains("commit")
                .endsWith(", but n1 closed the connection at 3.000 s, before it learned of that"));
  }

  @Test
  void aClientThatClosesAfterItsServerHasNotGivenUp() {
    connection.client(query("DELETE FROM t"));
    connection.passMillis(1000);
    connection.closeServer();
    connection.closeClient();

    assertThat(connection.sentences()).containsExactly("DELETE FROM t -> no answer");
  }

  @Test
  void aClientMayCloseAfterItsAnswerOrWithItsRequest() {
    exchange("DELETE FROM t", "DELETE 1", IDLE);
    connection.client(query("DELETE FROM u"));
    connection.closeClient();
    connection.server(complete("DELETE 1"), IDLE);

    assertThat(connection.sentences())
        .containsExactly("DELETE FROM t -> 1 row", "DELETE FROM u -> 1 row");
  }

  @Test
  void theCommitOfAFailedTransactionIsARollback() {
    connection.client(query("COMMIT"));

    assertThat(connection.server(complete("ROLLBACK"), IDLE)).isEqualTo("COMMIT -> rolled back");
  }

  @ParameterizedTest
  @CsvSource({"0, after a lock wait of 2 s", "1000, 'after 3 s, with a lock wait of 2 s'"})
  void aLockWaitIsPartOfTheServersTime(int millisToCommit, String delay) {
    connection.client(query("DELETE FROM t"));
    for (int holder = 0; holder < 2; holder++) {
      connection.lockWait(true);
      connection.passMillis(1000);
      connection.lockWait(false);
    }
    connection.passMillis(millisToCommit);

    assertThat(connection.server(complete("DELETE 1"), IDLE)).endsWith("-> 1 row " + delay);
    connection.client(query("DELETE FROM t"));
    assertThat(connection.server(complete("DELETE 0"), IDLE)).endsWith("-> 0 rows");
  }

  @Test
  void aLockWaitBelongsToTheStatementsAfterBegin() {
    String run = bind("", 0) + EXECUTE;
    connection.client(parse("", "BEGIN"), run, parse("", "DELETE FROM t"), run, run, SYNC);
    connection.lockWait(true);
    connection.passMillis(2000);

    assertThat(connection.server(complete("BEGIN"), complete("DELETE 1"), complete("DELETE 2")))
        .isEqualTo(
            "BEGIN -> ok; DELETE t -> 1 row after 2 s (its batch waited 2 s for locks); DELETE t -> 2 rows");
  }

  @Test
  void aLockWaitBelongsToTheStatementAfterASet() {
    String run = bind("", 0) + EXECUTE;
    connection.client(
        parse("", "SET lock_timeout = 5000"), run, parse("", "DELETE FROM t"), run, SYNC);
    connection.lockWait(true);
    connection.passMillis(2000);

    assertThat(connection.server(complete("SET"), complete("DELETE 1"), IDLE))
        .isEqualTo("SET -> ok; DELETE t -> 1 row after 2 s (its batch waited 2 s for locks)");
  }

  @Test
  void aSimpleQueryThatStartsWithBeginCanWaitForALock() {
    connection.client(query("BEGIN; DELETE FROM t; COMMIT"));
    connection.lockWait(true);
    connection.passMillis(2000);

    assertThat(connection.server(complete("BEGIN"), complete("DELETE 1"), complete("COMMIT"), IDLE))
        .contains("a lock wait of 2 s");
  }

  @Test
  void aLockWaitWithoutAnAnswerEndsWithItsServer() {
    connection.client(query("DELETE FROM t"));
    connection.passMillis(1000);
    connection.lockWait(true);
    connection.passMillis(1000);
    connection.lockWait(true);

    assertThat(connection.sentences())
        .containsExactly("DELETE FROM t -> no answer, with a lock wait since 1.000 s");
    connection.crashServer();
    connection.passMillis(5000);
    assertThat(connection.reset()).endsWith("after 7 s, with a lock wait of at least 1 s");
  }

  @Test
  void aLockWaitNeverBelongsToARequestAfterTheNextSync() {
    connection.client(parse("a", "SELECT * FROM t"), SYNC, query("SELECT 2"));
    connection.lockWait(true);
    connection.passMillis(2000);

    assertThat(connection.server(IDLE, complete("SELECT 1"), IDLE))
        .isEqualTo("prepare -> ok after a lock wait of 2 s; SELECT -> 1 row");
  }

  @Test
  void aWaitLeavesOutTheNetwork() {
    connection.setLatencyMillis(500);
    connection.client(query("DELETE FROM t"));
    assertThat(connection.server(complete("DELETE 0"), IDLE)).isEqualTo("DELETE t -> 0 rows");

    connection.client(query("DELETE FROM t"));
    connection.passMillis(2000);
    assertThat(connection.server(complete("DELETE 0"), IDLE)).endsWith("0 rows after 2 s");
  }

  @Test
  void aResetNamesTheOpenStatement() {
    connection.client(query("BEGIN"), query("DELETE FROM t"));
    connection.passMillis(3000);

    assertThat(connection.reset()).isEqualTo("no answer to DELETE t after 3 s");
    assertThat(connection.sentences()).containsExactly("DELETE FROM t -> no answer");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE ROLE a PASSWORD 'hunter2'",
        "alter role a password /* it's */ 'x''hunter2'",
        "ALTER ROLE a PASSWORD E'x\\'hunter2'",
        "ALTER ROLE a PASSWORD $p$'$$hunter2$p$",
        "ALTER ROLE a PASSWORD 'hunter2",
        "INSERT INTO users (name, password_hash) VALUES ('a', $1)",
        "SELECT dblink_connect('postgres://app:hunter2@n2/shop')"
      })
  void aStatementThatNamesAPasswordShowsNoString(String sql) {
    assertThat(connection.client(parse("", sql), bind("", 0, "hunter2"), EXECUTE, SYNC))
        .contains("***")
        .doesNotContain("hunter2");
    assertThat(connection.server(error("42601", "syntax error near hunter2"), IDLE))
        .endsWith("ERROR 42601: ***");
  }

  @Test
  void secretsInParametersAndThoseOfTheScenarioAreHidden() {
    String values = bind("", 0, "{\"password\": \"hunter2\"}", "stated");

    assertThat(connection.client(parse("", "SELECT $1, $2"), values, EXECUTE))
        .isEqualTo("SELECT '***', 'hidden'");
  }

  @Test
  void aTokenIsASecretOnlyIfItGrantsAccess() {
    assertThat(connection.client(query("UPDATE t SET api_token = 'a1'"))).doesNotContain("a1");
    assertThat(connection.client(query("UPDATE t SET fencing_token = 'f1'"))).contains("f1");
  }

  @Test
  @Timeout(20)
  void largeTrafficIsCut() {
    String sql = "SELECT " + "'a', /**/ $x$$x$, ".repeat(30_000) + "1 FROM t WHERE id = $1";
    assertThat(connection.client(parse("", sql), bind("", 0, "y".repeat(2_000_000)), EXECUTE))
        .hasSizeLessThanOrEqualTo(ShownText.MAX_TEXT)
        .contains("FROM t WHERE id = 'yyy");
    assertThat(connection.client(parse("", "SELECT 1"), (bind("", 0) + EXECUTE).repeat(10_000)))
        .endsWith("SELECT 1; and 9980 more");
  }

  @Test
  void malformedBytesNeverThrow() {
    String requests =
        parse("", UPDATE, 1700, 1007)
            + bind("", 1, hex("0002000040000002000c0d48"), int32(1).repeat(7))
            + message("D", "S\0")
            + EXECUTE
            + SYNC;
    String answers = message("t", types(1184)) + complete("UPDATE 1") + error("1", "x") + IDLE;
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 2_000; i++) {
      FakeConnection damaged = loggedIn();
      assertThat(damaged.client(damage(requests, random)) + damaged.server(damage(answers, random)))
          .doesNotContainPattern("[\\p{Cc}&&[^\t]]");
    }
  }
}
