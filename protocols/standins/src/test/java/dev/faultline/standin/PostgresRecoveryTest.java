package dev.faultline.standin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.standin.postgres.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the PostgreSQL stand-in rebuilds from a copy of its log. */
class PostgresRecoveryTest {
  private final List<AutoCloseable> open = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void rowsSequencesAndTheSchemaComeBack() throws Exception {
    Statement first = start("first");
    first.execute(
        """
        create schema shop; set search_path = shop;
        create sequence s; select nextval('s');
        create table p (id serial primary key, name text unique, at timestamptz default now(),
          token uuid default gen_random_uuid(), data bytea, list int[], price numeric(6, 2));
        create table c (p int references p on delete cascade, n int,
          twice int generated always as (2 * n));
        insert into p (name, data, list, price)
          values ('it''s; é', X'00ff', array[1, null], 1.5), ('b', null, null, null), ('c', null, null, null);
        insert into c (p, n) values (1, 1), (1, 1), (2, 5), (3, 7)
        """);
    first.execute("delete from p where id = 3");
    first.execute("alter table c add column note text default 'x'");
    first.execute("update c set n = 6 where p = 2");
    first.execute(
        "update p set name = 'c' where id = 2; update p set name = 'b' where id = 1;"
            + " update p set name = 'a' where id = 2");
    first.execute(
        "begin; savepoint a; delete from c; rollback to a; insert into c (n) values (9); commit");
    String tables = "select * from shop.p, shop.c order by id, n";
    List<String> committed = rows(first, tables);
    first.execute("begin; delete from c");

    Statement second = start("second", Files.readAllBytes(folder.resolve("first/log")));

    assertThat(rows(second, tables)).hasSize(8 * 11).isEqualTo(committed);
    assertThat(rows(second, "select nextval('shop.s')")).containsExactly("2");
    assertThat(rows(second, "insert into shop.p (name) values ('d') returning id"))
        .containsExactly("4");
    assertThat(rows(second, "select nextval('shop.p_id_seq')")).containsExactly("5");
    second.execute("alter table shop.c drop constraint c_p_fkey");
  }

  @Test
  void aTornCommitIsLostEntirely() throws Exception {
    Statement first = start("first");
    first.execute("create table t (n int); insert into t values (1)");
    first.execute("insert into t values (2), (3)");
    byte[] log = Files.readAllBytes(folder.resolve("first/log"));
    byte[] shorter = Arrays.copyOf(log, log.length - 1);

    assertThat(rows(start("cut", shorter), "select n from t")).containsExactly("1");
    assertThat(rows(start("zeros", Arrays.copyOf(shorter, log.length + 512)), "select n from t"))
        .containsExactly("1");
  }

  private Statement start(String name, byte... log) throws IOException, SQLException {
    Path data = Files.createDirectory(folder.resolve(name));
    Files.write(data.resolve("log"), log);
    PostgresServer server = new PostgresServer(data, List.of());
    ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    open.add(listener);
    new Thread(
            new FutureTask<>(() -> {
              server.serve(listener);
              return null;
            }))
        .start();
    Connection connection =
        DriverManager.getConnection("jdbc:postgresql://localhost:" + listener.getLocalPort() + "/");
    open.add(connection);
    return connection.createStatement();
  }

  private static List<String> rows(Statement statement, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    for (ResultSet found = statement.executeQuery(sql); found.next(); ) {
      for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
        values.add(found.getString(i));
      }
    }
    return values;
  }
}
