package dev.faultline.program.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.ProgramRun;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service n1 depends on n2, but not on n3. */
@Tag("system")
class DependencyOutagesTest {

  static final class Database {
    public static void main(String[] arguments) throws IOException {
      ServerSocket server = new ServerSocket(5432);
      while (true) {
        try (Socket client = server.accept()) {
          client.getOutputStream().write(client.getInputStream().read());
        }
      }
    }
  }

  /** Asks its database after a second of its start, and then each second. */
  static final class Service {
    public static void main(String[] arguments) throws Exception {
      Thread.sleep(1_000);
      ask();
      new ServerSocket(80).setSoTimeout(0);
      System.out.println("works");
      if (Boolean.getBoolean("lingers")) {
        new Thread(LockSupport::park).start();
      }
      for (int second = 0; second < Integer.getInteger("lives", 1_000); second++) {
        Thread.sleep(1_000);
        ask();
      }
      System.exit(3);
    }

    private static void ask() throws IOException {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress("n2", 5432), Integer.getInteger("timeout", 500));
        socket.setSoTimeout(500);
        socket.getOutputStream().write(1);
        socket.getInputStream().read();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{at: 500ms, for: 5s, kill: {target: db}}",
        "{at: 500ms, for: 5s, pause: {target: db}}",
        "{at: 500ms, for: 5s, partition: {isolate: n2}}",
        "{at: 500ms, for: 5s, partition: {isolate: n1}}",
        "{at: 500ms, for: 1s, reset: {to: n2}}"
      })
  void aStartWithoutTheDependencyIsRepeated(String fault) {
    assertThat(ProgramRun.of(Service.class, overrides(fault)).withoutViolation().log())
        .anyMatch(line -> line.contains("Exception"))
        .containsOnlyOnce("n1 works");
  }

  @Test
  void aStartMayFailLongAfterTheOutage() {
    String[] overrides =
        overrides(
            "{at: 500ms, for: 1s, crash: {target: db}}",
            "system.config.main=" + StartSequenceTest.Script.class.getName(),
            "system.config.args=[sleep 12000, exit 1]");

    assertThat(ProgramRun.once(Service.class, overrides).violation().time())
        .as("only the second exit has no cause")
        .isGreaterThan(26_000_000_000L);
  }

  @Test
  void aProcessWithoutAPortIsNotExcusedForEver() {
    String[] overrides =
        overrides(
            "{at: 500ms, for: 1s, crash: {target: db}}",
            "system.config.main=" + StartSequenceTest.Script.class.getName(),
            "system.config.args=[sleep 20000, exit 1]");

    assertThat(ProgramRun.once(Service.class, overrides).violation().check())
        .isEqualTo("program/exit");
  }

  @Test
  void aProcessThatOutlivesItsMainThreadIsNotExcused() {
    assertThat(
            run("{at: 4s, for: 3s, kill: {target: db}}", "system.config.properties.lingers='true'")
                .violation()
                .message())
        .endsWith("and did not exit");
  }

  @Test
  void aRunningServiceMayExitDuringAnOutage() {
    assertThat(run("{at: 4s, for: 3s, kill: {target: db}}").withoutViolation().log())
        .filteredOn("n1 works"::equals)
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{at: 9s, for: 9s, kill: {target: n3}}",
        "{at: 9s, for: 9s, partition: {isolate: n3}}",
        "{at: 9s, for: 9s, partition: [[n1, n2], [n3]]}",
        "{at: 200ms, for: 100ms, kill: {target: db}}",
        "{at: 2200ms, for: 100ms, kill: {target: db}}",
        "{at: 9s, for: 9s, slow: {target: db, by: 1ms}}"
      })
  void anExitWithoutSuchACauseIsAViolation(String fault) {
    var violation = run(fault, "system.config.properties.lives=10").violation();

    assertThat(violation.check()).isEqualTo("program/exit");
    assertThat(violation.time()).isLessThan(12_000_000_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{isolate: n2}", "[[n1], [n2, n3]]"})
  void aServiceWithAShortTimeoutMayExitWhenItsLinkIsCut(String cut) {
    assertThat(
            run("{at: 4s, for: 3s, partition: " + cut + "}", "system.config.properties.timeout=50")
                .withoutViolation()
                .log())
        .filteredOn("n1 works"::equals)
        .hasSize(2);
  }

  private static ProgramRun run(String fault, String... more) {
    return ProgramRun.once(Service.class, overrides(fault, more));
  }

  private static String[] overrides(String fault, String... more) {
    String database = Database.class.getName();
    return Stream.concat(
            Stream.of(
                "duration=30s",
                "system.nodes=3",
                "system.config.dependsOn=[db]",
                "system.config.roles.db={nodes: [n2], ready: {port: 5432}, main: " + database + "}",
                "system.config.roles.other={nodes: [n3], main: " + database + "}",
                "faults=[" + fault + "]"),
            Stream.of(more))
        .toArray(String[]::new);
  }
}
