package dev.faultline.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.simulation.RunResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class EchoWorkloadTest {
  private static final String ECHO = "workload: { service: echo }";

  private static ObjectNode echo(JsonNode value) {
    return Json.body("echo_ok").set("echo", value);
  }

  @Test
  void passesANodeThatSendsEachTextBack() {
    RunResult result =
        new FakeCluster(node -> node.answer("echo", in -> echo(in.get("echo")))).run(ECHO);

    assertThat(result.violations()).isEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void reportsAnotherText() {
    RunResult result =
        new FakeCluster(node -> node.answer("echo", in -> echo(in.get("type")))).run(ECHO);

    assertThat(result.violations())
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .contains("received another text, \"echo\", in reply to \"Please echo");
  }

  @Test
  void reportsAMissingReplyUnlessAFaultExplainsIt() {
    FakeCluster correct = new FakeCluster(node -> node.answer("echo", in -> echo(in.get("echo"))));
    FakeCluster silent = new FakeCluster(node -> node.on("echo", in -> {}));

    assertThat(silent.run(ECHO).violations())
        .extracting(Violation::check)
        .containsExactly("echo/same-text");
    assertThat(
            correct.run(ECHO + "\nfaults: [{ at: 1s, crash: { target: n0 }, for: 5s }]").verdict())
        .isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at: 1s, partition: { isolate: n0 }            | false
          at: 1s, pause: { target: n1 }                 | false
          at: 1s, for: 1s, pause: { target: n0 }        | false
          at: 1s, drop: { from: n0, to: n1, count: 9 }  | false
          at: 1s, pause: { target: n0 }                 | true
          at: 1s, clog: { from: n0, to: c1 }            | false
          at: 1s, drop: { to: n0, count: 9 }            | true
          at: 1s, drop: { from: c1, to: n0, count: 9 }  | true
          """)
  void onlyAFaultOfTheClientOrItsNodeExplainsAMissingReply(String fault, boolean explains) {
    // Without a message to n1, a fault of that link would be skipped.
    RunResult result =
        new FakeCluster(node ->
            node.on("echo", in -> node.send("n1", Json.body("note"))).on("note", in -> {}))
            .run(
                ECHO
                    + "\noperations: [{ at: 3s, client: c1, echo: { text: a } }]\nfaults: [{ "
                    + fault
                    + " }]");

    assertThat(result.violations()).hasSize(explains ? 0 : 1);
  }
}
