package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class WorkloadClientTest {
  private static final String ONE =
      "workload: { service: echo }\noperations: [{ at: 1s, client: c1, echo: { text: a } }]\n";
  private static final String STATS = "workload: { service: echo }\nskipChecks: [echo/same-text]\n";

  private static FakeCluster replying(String body) {
    return new FakeCluster(
        node -> node.answer("echo", in -> (ObjectNode) Json.parse(body.replace('\'', '"'))));
  }

  @Test
  void clientsAreAssignedToNodesInTurn() {
    Set<String> pairs = new TreeSet<>();
    new FakeCluster(node -> node.on("echo", in -> pairs.add(in.src() + " " + node.id())))
        .run("workload: { service: echo, clients: 4 }");

    assertThat(pairs).containsExactly("c1 n0", "c2 n1", "c3 n2", "c4 n0");
  }

  @ParameterizedTest
  @CsvSource({
    "0, false",
    "11, true",
    "13, false",
    "30, true",
    "1000, false",
    "null, false",
    "11.0, false"
  })
  void onlyADefiniteErrorFailsAnOperation(String code, boolean isDefinite) {
    Outcome<?> outcome =
        replying("{'type':'error','code':" + code + "}").run(ONE).history().getFirst().outcome();

    assertThat(outcome).isInstanceOf(isDefinite ? Outcome.Failed.class : Outcome.Unknown.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'type':'error','code':13} | crash
          {'type':'echo_ok'}         | a malformed reply
          """)
  void anIndefiniteReplyIsNoTimeout(String body, String words) {
    assertThat(replying(body).run(ONE).traffic().serviceLevels().failures(0, Long.MAX_VALUE))
        .extracting(loss -> loss.reason().describe())
        .containsExactly("with an unknown outcome: answered with " + words);
  }

  @ParameterizedTest
  @CsvSource({"lin-kv, 22, 0", "lin-kv, 11, 1", "echo, 22, 1"})
  void aFailedPreconditionIsNoLossOfAvailabilityOnlyInLinKv(String workload, int code, int lost) {
    String cas =
        "workload: { service: lin-kv }\noperations: [{ at: 1s, client: c1, cas: { key: 0, from: 1, to: 2 } }]";
    RunResult result =
        new FakeCluster(node ->
            List.of("echo", "cas")
                .forEach(type -> node.answer(type, in -> Json.body("error").put("code", code))))
            .run(workload.equals("echo") ? ONE : cas);

    assertThat(result.measurements().value("okFraction").orElseThrow().amount()).isZero();
    assertThat(result.availability().due() - result.availability().succeeded()).isEqualTo(lost);
  }

  @Test
  void aClientGivesUpAfterFiveSecondsAndIgnoresTheLateReply() {
    List<Operation> history =
        new FakeCluster(node ->
            node.on(
                "echo",
                in ->
                    node.after(
                        Duration.ofSeconds(6),
                        () -> node.reply(in, Json.body("echo_ok").put("echo", "a")))))
            .run("workload: { service: echo, clients: 1 }")
            .history();

    assertThat(history)
        .hasSize(2)
        .allMatch(operation ->
            operation.outcome() instanceof Outcome.Unknown
                && operation.completed() - operation.invoked() == 5_000_000_000L);
    assertThat(history).extracting(Operation::process).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'type':'echo','echo':1}                  | type must be echo_ok
          {'type':'echo_ok'}                        | echo is missing
          {'type':'echo_ok','echo':1,'msg_id':null} | msg_id must be an integer
          {'type':'echo_ok','echo':1,'more':2}      | echo_ok must not have the key 'more'
          """)
  void malformedRepliesAreAViolationIfNoneIsValid(String body, String problem) {
    assertThat(replying(body).run(STATS).violations())
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .contains("sent a malformed reply to echo: " + problem);
  }

  @Test
  void someMalformedRepliesPassAsInMaelstromButAreShown() {
    RunResult result =
        new FakeCluster(node ->
            node.answer(
                "echo",
                in ->
                    node.id().equals("n0")
                        ? Json.body("echo_ok")
                        : Json.body("echo_ok").put("echo", 1)))
            .run(STATS);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.measurements().problems()).hasSize(1);
  }

  @Test
  void aKindThatNeverSucceedsLeavesTheRunUndecided() {
    RunResult result = replying("{'type':'error','code':10}").run(STATS);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.checks())
        .anyMatch(check -> check.why().orElse("").endsWith("the last failed with not-supported"));
  }
}
