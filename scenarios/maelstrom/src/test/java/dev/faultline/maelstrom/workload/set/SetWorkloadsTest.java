package dev.faultline.maelstrom.workload.set;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.FailureSignature;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.maelstrom.workload.set.SetOperation.Broadcast;
import dev.faultline.maelstrom.workload.set.SetOperation.Insertion;
import dev.faultline.maelstrom.workload.set.SetOperation.Read;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

class SetWorkloadsTest {
  private static final String BROADCAST = "workload: { service: broadcast }\n";
  private static final String PARTITION =
      "faults: [{ at: 1s, partition: [[n0], [n1, n2]], for: 6s }]\n";

  /** A replica for both workloads, which forwards each new element to its neighbours once. */
  private static final class Replica {
    private final FakeNode node;
    private final Set<Long> elements = new TreeSet<>();
    private List<String> neighbours;

    Replica(FakeNode node, UnaryOperator<ArrayNode> shown) {
      this.node = node;
      this.neighbours = node.peers();
      node.answer(
          "topology",
          in -> {
            neighbours =
                in.get("topology").path(node.id()).valueStream().map(JsonNode::asString).toList();
            node.answer("read", read -> Json.body("read_ok").set("messages", shown.apply(all())));
            return Json.body("topology_ok");
          });
      node.answer("read", in -> Json.body("read_ok").set("value", shown.apply(all())));
      node.answer(
          "broadcast",
          in -> {
            learn(in.get("message"));
            return Json.body("broadcast_ok");
          });
      node.answer(
          "add",
          in -> {
            learn(in.get("element"));
            return Json.body("add_ok");
          });
      node.on("gossip", in -> in.get("elements").forEach(this::learn));
    }

    void repeatEverySecond() {
      node.every(Duration.ofSeconds(1), () -> gossip(all()));
    }

    private void learn(JsonNode element) {
      if (elements.add(element.longValue())) {
        gossip(Json.array().add(element));
      }
    }

    private void gossip(ArrayNode some) {
      neighbours.forEach(peer -> node.send(peer, Json.body("gossip").set("elements", some)));
    }

    private ArrayNode all() {
      ArrayNode all = Json.array();
      elements.forEach(all::add);
      return all;
    }
  }

  private static FakeCluster showing(UnaryOperator<ArrayNode> shown) {
    return new FakeCluster(node -> new Replica(node, shown).repeatEverySecond());
  }

  private static FakeCluster correct() {
    return showing(all -> all);
  }

  private static FakeCluster withoutRetries() {
    return new FakeCluster(node -> new Replica(node, all -> all));
  }

  private static double figure(RunResult result, String name) {
    return result.measurements().value(name).orElseThrow().amount();
  }

  @ParameterizedTest
  @ValueSource(strings = {"broadcast", "g-set"})
  void passesReplicasThatCatchUpAfterAPartition(String workload) {
    RunResult result = correct().run("workload: { service: " + workload + " }\n" + PARTITION);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    List<Long> added =
        result.history().stream()
            .map(Operation::operation)
            .filter(Insertion.class::isInstance)
            .map(each -> ((Insertion) each).element())
            .toList();
    assertThat(added)
        .hasSizeGreaterThan(10)
        .isEqualTo(LongStream.range(0, added.size()).boxed().toList());
    assertThat(figure(result, "stableCount")).isEqualTo(added.size());
    assertThat(figure(result, "staleCount")).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"broadcast", "g-set"})
  void reportsWhatAPartitionLostWithOneSignature(String workload) {
    List<FailureSignature> shapes = new ArrayList<>();
    for (int seed = 1; seed <= 3; seed++) {
      RunResult result =
          withoutRetries()
              .run("workload: { service: " + workload + " }\n" + PARTITION, "seed=" + seed);

      assertThat(result.violations())
          .extracting(Violation::check)
          .containsExactly(workload + "/no-loss");
      assertThat(figure(result, "lostCount")).isPositive();
      shapes.add(FailureSignature.of(result.violations().getFirst()));
    }
    assertThat(shapes).containsOnly(shapes.getFirst());
  }

  @Test
  void namesTheNodesAndCitesTheOperationsOfALoss() {
    RunResult result =
        withoutRetries()
            .run(
                BROADCAST
                    + PARTITION
                    + "operations: [{ at: 2s, client: c2, broadcast: { message: 7 } }]");

    Violation violation = result.violations().getFirst();
    assertThat(violation.message())
        .isEqualTo(
            "the final read of n0 lacks message 7, which n1 acknowledged at 2.000 s; it is missing from 2 of 3 final reads");
    assertThat(violation.operations())
        .extracting(Operation::operation)
        .containsExactly(new Broadcast(7), new Read());
    assertThat(violation.needsRecovery()).isTrue();
  }

  @Test
  void doesNotTakeAStaleReadForALossWithoutFinalReads() {
    RunResult result =
        correct()
            .run(
                BROADCAST
                    + PARTITION
                    + """
                    recovery: false
                    operations:
                      - { at: 2s, client: c2, broadcast: { message: 7 } }
                      - { at: 3s, client: c1, read: {} }
                    """);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.measurements().value("lostCount").orElseThrow().isMeasured()).isFalse();
  }

  @Test
  void reportsAValueThatNoClientSent() {
    assertThat(showing(all -> all.add(-1)).run(BROADCAST).violations())
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .endsWith("returned the message -1, which no client had sent");
    assertThat(showing(all -> all.add("0")).run(BROADCAST).violations())
        .extracting(Violation::check)
        .containsExactly("broadcast/no-creation");
  }

  @Test
  void countsDuplicatesAndAcceptsThem() {
    RunResult result = showing(all -> all.isEmpty() ? all : all.add(all.get(0))).run(BROADCAST);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(figure(result, "duplicatedCount")).isEqualTo(1);
  }

  @Test
  void takesNullForAnEmptySet() {
    RunResult result =
        new FakeCluster(node -> node.answer("read", in -> Json.body("read_ok").putNull("messages")))
            .run(BROADCAST + "operations: [{ at: 1s, client: c1, read: {} }]");

    assertThat(result.history()).hasSize(4).allMatch(Operation::succeeded);
    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void takesADefiniteErrorForAFailureOnlyInABroadcast() {
    FakeCluster refusing =
        new FakeCluster(node ->
            List.of("broadcast", "add", "read")
                .forEach(type -> node.answer(type, in -> Json.body("error").put("code", 11))));

    assertThat(refusing.run(BROADCAST).history())
        .allMatch(each -> each.outcome() instanceof Outcome.Failed);
    assertThat(refusing.run("workload: { service: g-set }").history())
        .filteredOn(each -> each.operation() instanceof Insertion)
        .isNotEmpty()
        .allMatch(each -> each.outcome() instanceof Outcome.Unknown);
  }

  @Test
  void measuresTheLatencyOfTheTopologyAndAppliesGatesToIt() {
    String yaml =
        """
        workload: { service: broadcast }
        pacing: { rate: 100/s }
        network: { latency: 100ms }
        duration: 4s
        checks: [{ figure: { stableLatencyMax: "< 200ms" } }]
        """;
    RunResult line = withoutRetries().run(yaml, "system.nodes=5", "system.config.topology=line");
    RunResult total = withoutRetries().run(yaml, "system.nodes=5", "system.config.topology=total");

    assertThat(figure(line, "stableLatencyMax")).isBetween(350e6, 400e6);
    assertThat(figure(total, "stableLatencyMax")).isBetween(50e6, 100e6);
    assertThat(line.verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(total.verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shrinksALossToOneBroadcastThatAFileReproduces() {
    FakeCluster cluster = withoutRetries();
    ShrinkResult minimal =
        new Shrinker(cluster.protocols(), "test", ShrinkLimits.USUAL.withRuns(200))
            .shrink(cluster.load(BROADCAST + PARTITION))
            .orElseThrow();
    String file = new ScenarioWriter(cluster.protocols()).printBriefly(minimal.scenario());

    assertThat(minimal.scenario().operations())
        .singleElement()
        .extracting(PlannedOperation::operation)
        .isInstanceOf(Broadcast.class);
    assertThat(minimal.steps().toString()).contains("through n");
    assertThat(cluster.run(file).violations())
        .extracting(Violation::message)
        .containsExactly(minimal.violation().message());
    assertThat(correct().run(file).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void drawsDistinctElementsForShrinking() {
    assertThat(new BroadcastWorkload().draw("broadcast", "k1", "v2", "v1"))
        .isEqualTo(new Broadcast(2));
  }

  @Test
  void replaysARecording() {
    FakeCluster cluster = withoutRetries();
    Scenario scenario = cluster.load(BROADCAST + PARTITION);
    RunResult result = cluster.run(scenario);
    RunResult replay = cluster.run(scenario.recording(result, ""));

    assertThat(replay.fingerprint()).isEqualTo(result.fingerprint());
    assertThat(replay.violations()).isEqualTo(result.violations());
  }
}
