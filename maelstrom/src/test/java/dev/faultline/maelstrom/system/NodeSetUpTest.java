package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSetUpTest {
  private static final String ECHO = "workload: { service: echo }\n";

  static void echoes(FakeNode node) {
    node.answer("echo", in -> Json.body("echo_ok").set("echo", in.get("echo")));
  }

  private static Violation violation(Consumer<FakeNode> program) {
    List<Violation> violations =
        new FakeCluster(program).run(ECHO, "system.nodes=1", "duration=1s").violations();
    assertThat(violations).extracting(Violation::check).containsExactly("maelstrom/init");
    return violations.getFirst();
  }

  @Test
  void aNodeReadsWhatMaelstromWouldSend() {
    List<String> lines = new ArrayList<>();
    new FakeCluster(node ->
        Stream.of("init", "echo")
            .forEach(type ->
                node.on(
                    type,
                    in -> {
                      lines.add(in.line());
                      node.reply(in, Json.body(type + "_ok"));
                    })))
        .run("operations: [{ at: 1s, client: c1, echo: { text: hi } }]\n" + ECHO, "system.nodes=1");

    assertThat(lines)
        .containsExactly(
            "{'id':0,'src':'c0','dest':'n0','body':{'type':'init','node_id':'n0','node_ids':['n0'],'msg_id':1}}"
                .replace('\'', '"'),
            "{'id':2,'src':'c1','dest':'n0','body':{'type':'echo','echo':'hi','msg_id':1}}"
                .replace('\'', '"'));
  }

  @Test
  void nodesStartAtDifferentTimesWithDifferentProcessNumbers() {
    List<Long> millis = new ArrayList<>();
    FakeCluster cluster = new FakeCluster(node -> millis.add(node.wallClockNanos() / 1_000_000));
    cluster.run("faults: [{ at: 1s, crash: { target: n0 }, for: 1s }]", "system.nodes=5");

    assertThat(millis).hasSize(6).doesNotHaveDuplicates();
    assertThat(cluster.launched())
        .extracting(node -> node.spec().processNumber())
        .doesNotHaveDuplicates();
    assertThat(cluster.launched()).allMatch(FakeNode::isClosed);
    assertThat(cluster.launched().getFirst().nodeIds())
        .containsExactly("n0", "n1", "n2", "n3", "n4");
  }

  @Test
  void operationsWaitUntilAllNodesHaveAnsweredInit() {
    RunResult result =
        new FakeCluster(
                node -> {
                  echoes(node);
                  node.on(
                      "init",
                      in ->
                          node.after(
                              Duration.ofSeconds(node.id().equals("n2") ? 2 : 0),
                              () -> node.reply(in, Json.body("init_ok"))));
                })
            .run(ECHO);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.history().getFirst().completed()).isBetween(2_000_000_000L, 2_010_000_000L);
  }

  @Test
  void aNodeMayCallAServiceBeforeItAnswersInit() {
    RunResult result =
        new FakeCluster(
                node -> {
                  echoes(node);
                  node.on(
                      "init",
                      in ->
                          node.call(
                              "lin-tso",
                              Json.body("ts"),
                              ts -> node.reply(in, Json.body("init_ok").put("extra", 1))));
                })
            .run(ECHO);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void topologyFollowsTheInitOfAllNodesAndEachRestart() {
    List<String> steps = new ArrayList<>();
    new FakeCluster(node ->
        Stream.of("init", "topology")
            .forEach(type ->
                node.on(
                        type,
                        in -> {
                          steps.add(type);
                          node.reply(in, Json.body(type + "_ok"));
                        })
                    .answer("broadcast", in -> Json.body("broadcast_ok"))
                    .answer("read", in -> Json.body("read_ok").putNull("messages"))))
        .run(
            "workload: { service: broadcast }\nchecks: [maelstrom]\nfaults: [{ at: 1s, for: 1s, crash: { target: n1 } }]",
            "system.nodes=2");

    assertThat(steps).startsWith("init", "init", "topology", "topology", "init", "topology");
  }

  @Test
  void aMissingReplyToTopologyIsReported() {
    RunResult result =
        new FakeCluster(node -> node.on("topology", in -> {}))
            .run("workload: { service: broadcast }");

    assertThat(result.violations().getFirst().message())
        .contains("did not answer topology within 5s");
  }

  @Test
  void aSilentNodeIsReportedEvenInAShortRun() {
    assertThat(violation(node -> node.on("init", in -> {})).message())
        .startsWith("n0 did not answer init within 10s");
  }

  @Test
  void aReplyWithoutInReplyToIsNamed() {
    Violation violation =
        violation(node -> node.on("init", in -> node.send(in.src(), Json.body("init_ok"))));

    assertThat(violation.message()).endsWith("its reply must have in_reply_to: 1");
    assertThat(violation.stack().orElseThrow()).contains("init_ok");
  }

  @Test
  void anErrorOrAnotherTypeIsReported() {
    assertThat(violation(node -> node.answer("init", in -> ErrorCode.CRASH.body("no"))).message())
        .isEqualTo("n0 answered init with an error");
    assertThat(violation(node -> node.answer("init", in -> Json.body("ok"))).message())
        .endsWith("type must be init_ok");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash: { target: n0 }, for: 15s",
        "pause: { target: n0 }, for: 15s",
        "drop: { count: 1000, from: n0 }, for: 15s"
      })
  void aFaultDuringTheStartNeitherFailsNorHoldsTheOthers(String fault) {
    RunResult result =
        new FakeCluster(
                node -> {
                  echoes(node);
                  node.on(
                      "init",
                      in ->
                          node.after(
                              Duration.ofMillis(20), () -> node.reply(in, Json.body("init_ok"))));
                })
            .run(ECHO + "duration: 20s\nfaults: [{ at: 10ms, " + fault + " }]");

    assertThat(result.violations()).isEmpty();
    assertThat(result.history())
        .filteredOn(operation -> !operation.client().name().equals("c1"))
        .isNotEmpty()
        .allMatch(Operation::succeeded);
    assertThat(result.history())
        .anyMatch(operation -> operation.client().name().equals("c1") && operation.succeeded());
  }
}
