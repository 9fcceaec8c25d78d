package dev.faultline.maelstrom.workload.counter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Add;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Read;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Update;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class CounterWorkloadsTest {
  private static final NodeId NODE = NodeId.of("n0");
  private static final String PARTITION =
      "faults: [{ at: 1s, partition: [[n0], [n1, n2]], for: 20s }]\n";

  /** A replica that sends each add once, and all that it knows every second if it repeats. */
  private static void replica(FakeNode node, boolean repeats, ObjectNode reply) {
    ObjectNode deltas = Json.object();
    node.answer(
        "add",
        in -> {
          ObjectNode added = Json.object().set(node.id() + "-" + deltas.size(), in.get("delta"));
          deltas.setAll(added);
          sendToPeers(node, added);
          return reply;
        });
    node.on("merge", in -> deltas.setAll((ObjectNode) in.get("deltas")));
    node.answer(
        "read",
        in ->
            Json.body("read_ok")
                .put("value", deltas.valueStream().mapToLong(JsonNode::longValue).sum()));
    if (repeats) {
      node.every(Duration.ofSeconds(1), () -> sendToPeers(node, deltas));
    }
  }

  private static void sendToPeers(FakeNode node, ObjectNode deltas) {
    node.peers().forEach(peer -> node.send(peer, Json.body("merge").set("deltas", deltas)));
  }

  private static FakeCluster cluster(boolean repeats) {
    return new FakeCluster(node -> replica(node, repeats, Json.body("add_ok")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"g-counter", "pn-counter"})
  void passesOnlyReplicasThatCatchUpAfterAPartition(String workload) {
    String yaml = "workload: { service: " + workload + " }\nduration: 25s\n" + PARTITION;

    assertThat(cluster(true).run(yaml).verdict()).isEqualTo(Verdict.PASS);
    assertThat(cluster(false).run(yaml).violations())
        .extracting(Violation::check)
        .containsExactly(workload + "/final-sum");
  }

  @ParameterizedTest
  @CsvSource({"g-counter, 0, 0.333", "pn-counter, -5, 0.5"})
  void drawsMaelstromsMixAndDeltas(String workload, long least, double shareOfAdds) {
    List<Operation> history =
        cluster(false)
            .run(
                "workload: { service: " + workload + " }\npacing: { rate: 200/s }",
                "system.nodes=1")
            .history();
    List<Long> deltas =
        history.stream()
            .map(Operation::operation)
            .filter(Update.class::isInstance)
            .map(add -> ((Update) add).delta())
            .toList();

    assertThat(new TreeSet<>(deltas))
        .containsExactlyElementsOf(LongStream.rangeClosed(least, 4).boxed().toList());
    assertThat((double) deltas.size() / history.size())
        .isBetween(shareOfAdds - 0.04, shareOfAdds + 0.04);
  }

  @Test
  void namesTheNodeAndCitesTheAdds() {
    RunResult result =
        cluster(false)
            .run(
                "workload: { service: pn-counter }\nduration: 25s\n"
                    + PARTITION
                    + """
                    operations:
                      - { at: 0.5s, client: c1, add: { delta: 4 } }
                      - { at: 2s, client: c2, add: { delta: -1 } }
                    """);

    Violation violation = result.violations().getFirst();
    assertThat(violation.message())
        .isEqualTo(
            "the final read of n0 returned 4, but the acknowledged adds sum to 3; 1 of 3 final reads is wrong");
    assertThat(violation.operations())
        .extracting(Operation::operation)
        .containsExactly(new Add(4), new Add(-1), new Read());
  }

  @Test
  void allowsAnAddToTakeEffectDespiteADefiniteError() {
    FakeCluster refusing =
        new FakeCluster(node -> replica(node, true, Json.body("error").put("code", 22)));

    assertThat(refusing.run("workload: { service: g-counter }").violations()).isEmpty();
  }

  @Test
  void isUndecidedWithoutFinalReads() {
    assertThat(cluster(true).run("workload: { service: g-counter }\nrecovery: false").verdict())
        .isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void rejectsADecrementOfACounterThatOnlyGrows() {
    assertThatThrownBy(() ->
            cluster(true)
                .load(
                    "workload: { service: g-counter }\noperations: [{ at: 1s, client: c1, add: { delta: -1 } }]"))
        .hasMessageContaining("delta");
  }

  private static Operation operation(long time, Record request, Outcome<?> outcome) {
    return new Operation(time, NodeId.of("c1"), time, request, outcome, time, time, time);
  }

  @Test
  void acceptsExactlyTheSumsThatBruteForceFinds() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 100; round++) {
      List<Operation> adds = new ArrayList<>();
      Set<Long> sums = new TreeSet<>(Set.of(0L));
      for (int left = random.nextInt(8); left > 0; left--) {
        long delta = random.nextLong(-5, 5);
        List<Long> applied = sums.stream().map(sum -> sum + delta).toList();
        boolean isAcknowledged = random.nextBoolean();
        if (isAcknowledged) {
          sums.clear();
        }
        sums.addAll(applied);
        adds.add(
            operation(
                adds.size(),
                new Add(delta),
                isAcknowledged
                    ? new Outcome.Ok<>(new Acknowledged(NODE))
                    : new Outcome.Unknown<>()));
      }
      assertThat(LongStream.rangeClosed(-40, 40).filter(value -> accepts(adds, value)).boxed())
          .containsExactlyElementsOf(sums);
    }
  }

  @Test
  void checksEveryFinalRead() {
    assertThat(accepts(List.of(), 0, 0, 0)).isTrue();
    assertThat(accepts(List.of(), 0, 1, 0)).isFalse();
  }

  @Test
  void aReadThatOutlastsTheFaultPhaseIsNotFinal() {
    Operation slowRead =
        new Operation(
            0, NodeId.of("c1"), 0, new Read(), new Outcome.Ok<>(new Count(NODE, 7)), 90, 90, 110);

    assertThat(accepts(List.of(slowRead), 0)).isTrue();
  }

  private static boolean accepts(List<Operation> earlier, long... finalReads) {
    List<Operation> history = new ArrayList<>(earlier);
    for (long value : finalReads) {
      history.add(operation(200, new Read(), new Outcome.Ok<>(new Count(NODE, value))));
    }
    return new FinalSumCheck("final-sum").judge(new Ending(history, 100, 200, 0, 0)).verdict()
        == Verdict.PASS;
  }
}
