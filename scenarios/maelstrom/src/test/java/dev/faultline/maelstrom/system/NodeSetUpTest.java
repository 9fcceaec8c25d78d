package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.scenario.Scenario;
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

  /** Returns a cluster whose node n2 answers init after 6 s. */
  private static FakeCluster slowToStart() {
    return new FakeCluster(node -> {
      echoes(node);
      node.on(
          "init",
          in ->
              node.after(
                  Duration.ofSeconds(node.id().equals("n2") ? 6 : 0),
                  () -> node.reply(in, Json.body("init_ok"))));
    });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ECHO,
        "workload: { service: echo, rate: 20/s }",
        ECHO + "operations: [{ at: 0s, client: c1, echo: { text: a } }]"
      })
  void theLoadBeginsWhenAllNodesAreSetUp(String load) {
    RunResult result = slowToStart().run(load);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.history())
        .isNotEmpty()
        .hasSizeLessThan(120)
        .allMatch(operation ->
            operation.intended() > 6_000_000_000L
                && operation.completed() - operation.intended() < 1_000_000);
    assertThat(result.measurements().diagnostics())
        .singleElement()
        .asString()
        .contains("began at 6.0", "[maelstrom/slow-set-up]");
  }

  @Test
  void aQuickSetUpGetsNoDiagnostic() {
    assertThat(new FakeCluster(NodeSetUpTest::echoes).run(ECHO).measurements().diagnostics())
        .isEmpty();
  }

  @Test
  void aSetUpThatOutlastsTheDurationIsExplained() {
    RunResult result =
        slowToStart().run(ECHO + "duration: 5s\nfaults: [{ at: 1s, pause: { target: n0 } }]");

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.measurements().diagnostics())
        .singleElement()
        .asString()
        .contains("raise duration", "[maelstrom/unfinished-set-up]");
    assertThat(result.computeIdleFaults())
        .singleElement()
        .asString()
        .contains("before the nodes are set up");
  }

  @Test
  void postponedFaultsAndOperationsReplay() {
    FakeCluster cluster = slowToStart();
    Scenario scenario =
        cluster.load(
            ECHO
                + """
                faults:
                  - { at: 1s, for: 1s, pause: { target: n0 } }
                  - { every: 1s, for: 100ms, kill: { target: n1 } }
                  - { at: 0s, partitionNemesis: { interval: 1s } }
                """);
    RunResult result = cluster.run(scenario);

    assertThat(result.faults()).allMatch(fault -> fault.from() > 6_000_000_000L);
    assertThat(result.faults()).filteredOn(fault -> fault.kind().word().equals("kill")).hasSize(4);
    assertThat(cluster.run(scenario.recording(result, "test")).fingerprint())
        .isEqualTo(result.fingerprint());
  }

  /** Answers init once the other of two nodes has greeted it back, with no in_reply_to. */
  private static void greets(FakeNode node) {
    echoes(node);
    node.on("hello", in -> node.send(in.src(), Json.body("hi")));
    node.on(
        "init",
        init -> {
          node.on("hi", in -> node.reply(init, Json.body("init_ok")));
          node.after(
              Duration.ofMillis(200), () -> node.send(node.peers().getFirst(), Json.body("hello")));
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "at: 100ms, for: 12s, partition: { isolate: n0 }",
        "at: 1s, for: 1s, kill: { target: n0 }"
      })
  void aNodeMayContactItsPeersBeforeItAnswersInit(String fault) {
    RunResult result =
        new FakeCluster(NodeSetUpTest::greets)
            .run(ECHO + "duration: 15s\nfaults: [{ " + fault + " }]", "system.nodes=2");

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.history())
        .filteredOn(operation -> operation.invoked() > 10_000_000_000L)
        .isNotEmpty()
        .allMatch(Operation::succeeded);
  }

  @Test
  void aRestartedNodeGetsTheMessagesOfPeersAfterTopology() {
    List<String> steps = new ArrayList<>();
    new FakeCluster(
            node -> {
              node.on("gossip", in -> steps.add("gossip"));
              node.on("broadcast", in -> {}).on("read", in -> {});
              node.on(
                  "topology",
                  in -> {
                    steps.add("topology");
                    node.reply(in, Json.body("topology_ok"));
                  });
              if (node.id().equals("n0")) {
                node.after(Duration.ofSeconds(2), () -> node.send("n1", Json.body("gossip")));
              } else {
                node.on(
                    "init",
                    in ->
                        node.after(
                            Duration.ofSeconds(1), () -> node.reply(in, Json.body("init_ok"))));
              }
            })
        .run(
            "workload: { service: broadcast }\nfaults: [{ at: 1.4s, for: 100ms, kill: { target: n1 } }]",
            "system.nodes=2");

    assertThat(steps).containsExactly("topology", "topology", "topology", "gossip");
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
        .startsWith("n0 did not answer init within 10s")
        .endsWith("with a newline, and flush stdout");
  }

  @Test
  void aReplyWithoutANewlineIsShown() {
    Violation violation =
        violation(node -> node.on("init", in -> node.printWithoutNewline("{init_ok}")));

    assertThat(violation.message()).contains("lacks the newline");
    assertThat(violation.stack().orElseThrow()).contains("{init_ok}");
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
  void aFaultThatIsDueDuringTheSetUpFollowsIt(String fault) {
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

  @ParameterizedTest
  @ValueSource(strings = {"", "checks: [maelstrom/stats]"})
  void theProtocolsChecksDoNotHoldAfterANodeHasFailed(String checks) {
    assertThat(new FakeCluster(node -> node.on("init", in -> {})).run(ECHO + checks).checks())
        .filteredOn(check -> check.name().startsWith("maelstrom"))
        .isNotEmpty()
        .noneMatch(check -> check.verdict() == Verdict.PASS);
  }
}
