package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTest {
  private static final String ECHO = "workload: { service: echo }\n";
  private static final String PARTITION = "faults: [{ at: 0s, partition: { isolate: n0 } }]\n";

  private static double figure(RunResult result, String name) {
    return result.measurements().value(name).orElseThrow().amount();
  }

  /** Each node asks another one, which may be a service, before it answers. */
  private static FakeCluster asking(String other, String type) {
    return new FakeCluster(node -> {
      node.answer("ping", in -> Json.body("pong"));
      node.on(
          "echo",
          in ->
              node.call(
                  other,
                  Json.body(type),
                  pong -> node.reply(in, Json.body("echo_ok").set("echo", in.get("echo")))));
    });
  }

  private static List<Long> latencies(RunResult result) {
    return result.history().stream()
        .filter(operation -> operation.invoked() > 100_000_000)
        .map(operation -> (operation.completed() - operation.invoked()) / 1_000)
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"n0, ping", "lin-tso, ts"})
  void latencyAppliesBetweenNodesAndServicesButNotToClients(String other, String type) {
    assertThat(latencies(asking(other, type).run(ECHO + "network: { latency: 50ms }")))
        .containsExactly(100_200L);
    assertThat(latencies(asking(other, type).run(ECHO))).containsExactly(400L);
  }

  @Test
  void aPartitionSparesClientsAndServices() {
    assertThat(figure(asking("lin-tso", "ts").run(ECHO + PARTITION), "okFraction")).isEqualTo(1);
    assertThat(figure(asking("n0", "ping").run(ECHO + PARTITION), "okFraction")).isLessThan(1);
  }

  @Test
  void aRequestThatIsForwardedUnderTheNameOfItsClientCrossesAPartition() {
    RunResult result =
        new FakeCluster(
                node -> {
                  NodeSetUpTest.echoes(node);
                  if (!node.id().equals("n0")) {
                    node.on(
                        "echo",
                        in -> node.print(in.line().replace("\"" + node.id() + "\"", "\"n0\"")));
                  }
                })
            .run(ECHO + PARTITION + "network: { latency: 1s }");

    assertThat(figure(result, "okFraction")).isEqualTo(1);
    assertThat(latencies(result)).containsExactlyInAnyOrder(200L, 400L);
    assertThat(figure(result, "servers.sendCount")).isZero();
  }

  @Test
  void constantLatencyKeepsOrderAndBodiesAreEncodedAgain() {
    List<String> received = new ArrayList<>();
    new FakeCluster(
            node -> {
              node.on("a", in -> received.add(in.line().substring(in.line().indexOf("\"n\""))));
              if (node.id().equals("n0")) {
                Stream.of("1e3", "1.50", "12345678901234567890", "\"\\u00e9\"")
                    .forEach(value ->
                        node.print(
                            "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{\"type\":\"a\", \"n\": "
                                + value
                                + "}}"));
              }
            })
        .run("network: { latency: 10ms }");

    assertThat(received)
        .containsExactly(
            "\"n\":1000.0}}", "\"n\":1.5}}", "\"n\":12345678901234567890}}", "\"n\":\"é\"}}");
  }

  @Test
  void figuresCountTheSetUpAndServicesAsMaelstromDoes() {
    RunResult result = asking("lin-tso", "ts").run(ECHO);
    int operations = result.history().size();

    assertThat(operations).isBetween(35, 65);
    assertThat(figure(result, "clients.sendCount")).isEqualTo(2 * operations + 6);
    assertThat(figure(result, "recvCount")).isEqualTo(4 * operations + 6);
    assertThat(figure(result, "servers.msgsPerOp")).isEqualTo(2);
  }

  @Test
  void figuresAreGates() {
    FakeCluster cluster = asking("lin-tso", "ts");

    assertThat(
            cluster
                .run(
                    ECHO
                        + "checks: [{ figure: { of: servers, msgsPerOp: < 3 } }, { figure: { okFraction: '>= 100%' } }]")
                .verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(
            cluster.run(ECHO + "checks: [{ figure: { of: servers, msgsPerOp: < 2 } }]").verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "at: 1s, drop: { message: ts_ok, count: 1 }",
        "at: 1s, drop: { to: lin-tso, count: 1 }",
        "on: { message: ts, node: lin-tso, nth: 5 }, drop: { message: echo_ok, count: 1 }"
      })
  void faultsSelectMessagesByTheTypeOfTheirBody(String fault) {
    assertThat(asking("lin-tso", "ts").run(ECHO + "faults: [{ " + fault + " }]").history())
        .filteredOn(operation -> !operation.succeeded())
        .hasSize(1);
  }

  @Test
  void anUpgradedNodeRunsTheOtherCommandAndServicesAreReachedFromAnyRegion() {
    FakeCluster cluster = asking("lin-tso", "ts");
    RunResult result =
        cluster.run(
            ECHO
                + "network: { regions: [a, b], matrix: { a: { b: 20ms } } }\nfaults: [{ at: 2s, for: 1s, upgrade: { target: n1 } }]",
            "system.upgrade.command=next");

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(cluster.launched())
        .filteredOn(node -> node.spec().command().contains("next"))
        .extracting(FakeNode::id)
        .containsExactly("n1");
  }

  @Test
  void aRecordingReplays() {
    FakeCluster cluster = asking("n0", "ping");
    Scenario scenario =
        cluster.load(
            ECHO
                + "network: { latency: 1ms..20ms }\nfaults: [{ at: 2s, crash: { target: { random: 1 } }, for: 1s }, { at: 4s, partitionNemesis: { interval: 1s } }]");
    RunResult result = cluster.run(scenario);

    assertThat(cluster.run(scenario.recording(result, "test")).fingerprint())
        .isEqualTo(result.fingerprint());
  }
}
