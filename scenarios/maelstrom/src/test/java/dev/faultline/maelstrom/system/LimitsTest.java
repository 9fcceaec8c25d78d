package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that exceeds a limit is undecided, and says why. */
class LimitsTest {
  private static final String ECHO = "workload: { service: echo }";
  private static final String LOW_LIMIT = "system.config.messageLimit=30";

  /** Each node answers a request only after it has done something else. */
  private static FakeCluster onEcho(Consumer<FakeNode> action) {
    return new FakeCluster(node -> {
      node.on("gossip", in -> {});
      node.on("ping", in -> node.send(in.src(), Json.body("ping")));
      node.on(
          "echo",
          in -> {
            action.accept(node);
            node.after(
                Duration.ofMillis(900),
                () -> node.reply(in, Json.body("echo_ok").set("echo", in.get("echo"))));
          });
    });
  }

  private static Consumer<FakeNode> gossip(int messages) {
    return node -> {
      for (int i = 0; i < messages; i++) {
        node.send(node.peers().getFirst(), Json.body("gossip"));
      }
    };
  }

  @Test
  void aMessageStormIsNamedWithItsCommonestType() {
    RunResult result =
        onEcho(gossip(1).andThen(node -> node.send("n0", Json.body("ping")))).run(ECHO, LOW_LIMIT);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.undecided().getFirst()).contains("message storm", "'ping'", "messageLimit");
  }

  @Test
  void eachRequestAllowsMoreMessages() {
    assertThat(onEcho(gossip(290)).run(ECHO, LOW_LIMIT).verdict()).isEqualTo(Verdict.PASS);
    assertThat(onEcho(gossip(700)).run(ECHO, LOW_LIMIT).verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void theLimitHoldsForEachSecondAndCanBeRaised() {
    FakeCluster cluster =
        new FakeCluster(node -> {
          node.on("gossip", in -> {});
          node.every(Duration.ofMillis(100), () -> gossip(10).accept(node));
        });

    assertThat(cluster.run("", "system.config.messageLimit=97").undecided())
        .anyMatch(why -> why.contains("message storm"));
    assertThat(cluster.run("", "system.config.messageLimit=103").undecided())
        .noneMatch(why -> why.contains("message storm"));
  }

  @Test
  void callsOfServicesAreNoStorm() {
    FakeCluster cluster =
        onEcho(node -> {
          for (int i = 0; i < 700; i++) {
            node.call("lin-tso", Json.body("ts"), reply -> {});
          }
        });

    assertThat(cluster.run(ECHO + "\nduration: 2s", LOW_LIMIT).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aLimitDoesNotHideAWrongReply() {
    FakeCluster cluster =
        new FakeCluster(node -> {
          node.answer("echo", in -> Json.body("echo_ok").put("echo", "wrong"));
          node.after(Duration.ofSeconds(2), () -> node.end(EndCause.LIMIT, "used too much"));
        });

    assertThat(cluster.run(ECHO).violations())
        .map(Violation::check)
        .containsExactly("echo/same-text");
  }

  @Test
  void aLimitDuringTheFinalReadsMissesNoGate() {
    FakeCluster cluster =
        new FakeCluster(node -> {
          node.answer("add", in -> Json.body("add_ok"));
          node.answer("read", in -> Json.body("read_ok").put("value", 0));
          node.after(
              Duration.ofSeconds(15),
              () -> node.on("read", in -> node.end(EndCause.LIMIT, "used too much")));
        });

    RunResult result =
        cluster.run(
            "workload: { service: g-counter }\nchecks: [{ figure: { okFraction: '>= 100%' } }]");

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aProcessGetsNoMoreInputAfterItsLimit() {
    List<String> received = new ArrayList<>();
    new FakeCluster(
            node -> {
              node.on(
                  "gossip",
                  in -> {
                    received.add(node.id());
                    node.end(EndCause.LIMIT, "used too much");
                  });
              node.peers()
                  .forEach(peer -> {
                    node.send(peer, Json.body("gossip"));
                    node.send(peer, Json.body("gossip"));
                  });
            })
        .run(ECHO);

    assertThat(received).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo",
        "unique-ids",
        "broadcast",
        "g-set",
        "g-counter",
        "pn-counter",
        "lin-kv",
        "txn-list-append",
        "txn-rw-register",
        "kafka"
      })
  void operationsThatALimitLeavesOpenViolateNothing(String workload) {
    RunResult result =
        new FakeCluster(
                node -> {
                  for (String type :
                      "echo generate broadcast add read write cas txn send poll list_committed_offsets"
                          .split(" ")) {
                    node.on(type, in -> {});
                  }
                  node.after(
                      Duration.ofMillis(700), () -> node.end(EndCause.LIMIT, "used too much"));
                })
            .run("workload: { service: " + workload + " }");

    assertThat(result.history()).isNotEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.undecided().getFirst()).matches("n. used too much");
  }
}
