package dev.faultline.maelstrom.workload.linkv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Read;
import dev.faultline.simulation.RunResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class LinKvWorkloadTest {
  private static final String LOAD = "workload: { service: lin-kv }\npacing: { rate: 30/s }";

  private static final String WRITE_THEN_READ =
      """
      workload: { service: lin-kv }
      operations:
        - { at: 1s, client: c1, write: { key: 7, value: 3 } }
        - { at: 2s, client: c2, read: { key: 7 } }
      """;

  /** Forwards each request to the service. */
  private static void proxy(FakeNode node) {
    for (String type : List.of("read", "write", "cas")) {
      node.on(
          type,
          in -> node.call("lin-kv", in.body().deepCopy(), reply -> node.reply(in, reply.body())));
    }
  }

  private static void unreplicated(FakeNode node) {
    Map<JsonNode, JsonNode> values = new HashMap<>();
    node.answer("read", in -> readOk(values.getOrDefault(in.get("key"), Json.parse("null"))));
    node.answer(
        "write",
        in -> {
          values.put(in.get("key"), in.get("value"));
          return Json.body("write_ok");
        });
    node.answer(
        "cas",
        in ->
            values.replace(in.get("key"), in.get("from"), in.get("to"))
                ? Json.body("cas_ok")
                : ErrorCode.PRECONDITION_FAILED.body("another value"));
  }

  private static ObjectNode readOk(JsonNode value) {
    return Json.body("read_ok").set("value", value);
  }

  private static RunResult readAfterWrite(ObjectNode reply, String... overrides) {
    return new FakeCluster(
            node -> node.answer("write", in -> Json.body("write_ok")).answer("read", in -> reply))
        .run(WRITE_THEN_READ, overrides);
  }

  private static long key(Operation operation) {
    return ((LinKvOperation) operation.operation()).key();
  }

  @Test
  void passesALinearizableStore() {
    assertThat(new FakeCluster(LinKvWorkloadTest::proxy).run(LOAD).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void reportsNodesThatDoNotReplicate() {
    assertThat(new FakeCluster(LinKvWorkloadTest::unreplicated).run(LOAD).violations())
        .extracting(Violation::check)
        .containsExactly("linearizable");
  }

  @Test
  void comparesValuesAsJson() {
    assertThat(readAfterWrite(readOk(Json.parse("3"))).verdict()).isEqualTo(Verdict.PASS);
    assertThat(readAfterWrite(readOk(Json.parse("\"3\""))).verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(readAfterWrite(readOk(Json.parse("null"))).verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aLostKeyIsAViolationUnlessMaelstromsVerdictIsWanted() {
    for (ObjectNode lost :
        List.of(ErrorCode.KEY_DOES_NOT_EXIST.body("absent"), readOk(Json.parse("null")))) {
      assertThat(readAfterWrite(lost).violations())
          .extracting(Violation::check)
          .containsExactly("linearizable");
      assertThat(readAfterWrite(lost, "system.config.jepsenCompatible=true").violations())
          .isEmpty();
    }
  }

  @Test
  void anotherErrorIsNoObservation() {
    assertThat(readAfterWrite(ErrorCode.TEMPORARILY_UNAVAILABLE.body("no leader")).violations())
        .isEmpty();
  }

  @Test
  void eachGroupHasAKeyAndHalfOfItOnlyReads() {
    List<Operation> history =
        new FakeCluster(LinKvWorkloadTest::proxy).run(LOAD, "workload.clients=12").history();

    assertThat(history)
        .allSatisfy(operation -> {
          int client = Integer.parseInt(operation.client().name().substring(1)) - 1;
          assertThat(key(operation)).isEqualTo(client / 6);
          assertThat(operation.operation() instanceof Read).isEqualTo(client % 6 < 3);
        });
  }

  @Test
  void tooFewClientsForAGroupFollowTheMix() {
    RunResult result = new FakeCluster(LinKvWorkloadTest::proxy).run(LOAD, "workload.clients=1");

    assertThat(result.history().stream().map(each -> each.operation().getClass()).distinct())
        .hasSize(3);
  }

  @Test
  void unknownWritesRetireAKey() {
    RunResult result =
        new FakeCluster(
                node -> {
                  proxy(node);
                  node.answer("cas", in -> ErrorCode.CRASH.body("unknown"));
                })
            .run(LOAD, "system.nodes=1");

    Map<Long, Long> unknownByKey =
        result.history().stream()
            .filter(each -> each.operation() instanceof LinKvOperation.Cas)
            .collect(Collectors.groupingBy(LinKvWorkloadTest::key, Collectors.counting()));
    assertThat(unknownByKey).hasSizeGreaterThan(3);
    // Two processes and nineteen new ones exceed twenty.
    assertThat(unknownByKey).containsEntry(0L, 19L).containsEntry(1L, 19L);
  }

  @Test
  void unknownReadsDoNotRetireAKey() {
    RunResult result =
        new FakeCluster(
                node -> {
                  proxy(node);
                  node.answer("read", in -> Json.body("read_ok"));
                })
            .run(LOAD);

    assertThat(result.history())
        .filteredOn(each -> each.outcome() instanceof Outcome.Unknown)
        .hasSizeGreaterThan(20)
        .allMatch(each -> key(each) == 0);
  }
}
