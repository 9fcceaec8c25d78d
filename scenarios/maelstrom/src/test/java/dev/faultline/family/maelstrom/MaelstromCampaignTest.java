package dev.faultline.family.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.campaign.shrink.Step;
import dev.faultline.campaign.swarm.CampaignPlanDescriber;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.PartitionNemesis;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.Share;
import dev.faultline.workload.Pacing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

@Tag("system")
class MaelstromCampaignTest {
  private static final FakeCluster FORWARDS_ONCE = new FakeCluster(node -> broadcast(node, false));
  private static final FakeCluster GOSSIPS = new FakeCluster(node -> broadcast(node, true));

  private static void broadcast(FakeNode node, boolean repeats) {
    Set<Long> seen = new TreeSet<>();
    Runnable gossip = () -> node.peers().forEach(peer -> node.send(peer, with(seen, "gossip")));
    node.answer("read", in -> with(seen, "read_ok"));
    node.on("gossip", in -> in.get("messages").forEach(each -> seen.add(each.asLong())));
    node.answer(
        "broadcast",
        in -> {
          seen.add(in.get("message").asLong());
          if (!repeats) {
            gossip.run();
          }
          return Json.body("broadcast_ok");
        });
    if (repeats) {
      node.every(Duration.ofSeconds(2), gossip);
    }
  }

  private static ObjectNode with(Set<Long> messages, String type) {
    ObjectNode body = Json.body(type);
    messages.forEach(body.putArray("messages")::add);
    return body;
  }

  /** Returns the scenarios of seeds that are drawn, which must all be valid. */
  private static List<Scenario> draws(FakeCluster cluster, String options, int count) {
    Scenario base = MaelstromCommands.load(cluster, options);
    Swarm swarm = new Swarm(cluster.protocols());
    assertThat(swarm.neverDrawn(base)).isEmpty();
    return LongStream.range(2, 2 + count).mapToObj(swarm.scenarios(base)).toList();
  }

  private static Stream<Effect> effects(List<Scenario> scenarios) {
    return scenarios.stream().flatMap(each -> each.faults().stream()).map(Fault::effect);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-w broadcast                                          | clog delay partition",
        "-w txn-rw-register --consistency-models read-committed | clog delay partition",
        "-w broadcast --node-count 5 --time-limit 20 --rate 10 | clog delay",
        "-w broadcast --nemesis none                           | clog delay",
        "-w kafka --node-count 1 --nemesis partition           | clog delay",
        "-w broadcast --latency 0 --nemesis partition          | partition",
        "-w g-set --latency 100 --nemesis kill,pause           | kill pause"
      })
  void onlyTheFaultsThatTheOptionsPermitAreDrawn(String options, String kinds) {
    List<Scenario> drawn = draws(GOSSIPS, options, 30);

    assertThat(effects(drawn).map(each -> each.kind().word()).distinct())
        .containsExactlyInAnyOrder(kinds.split(" "));
    assertThat(effects(drawn).flatMap(effect -> effect.named().stream()))
        .noneMatch(node -> node.name().startsWith("c"));
    assertThat(drawn)
        .allSatisfy(scenario -> {
          assertThat(scenario.network().loss()).isEqualTo(Share.NONE);
          assertThat(scenario.network().duplicate()).isEqualTo(Share.NONE);
        });
  }

  @Test
  void statedValuesHoldInEverySeed() {
    String options =
        "-w txn-list-append --node-count 4 --concurrency 3 --rate 20 --latency 30 --key-count 5 --time-limit 8";
    Scenario base = MaelstromCommands.load(GOSSIPS, options);

    assertThat(draws(GOSSIPS, options, 30))
        .allSatisfy(scenario -> {
          assertThat(scenario.system().nodes()).hasSize(4);
          assertThat(scenario.network()).isEqualTo(base.network());
          assertThat(scenario.workload()).isEqualTo(base.workload());
          assertThat(scenario.extensions().get(Pacing.class).orElseThrow().rate().perSecond())
              .isEqualTo(20);
          assertThat(scenario.duration()).isLessThanOrEqualTo(base.duration());
        });
  }

  @ParameterizedTest
  @CsvSource({"total, true", "0.9, false"})
  void aGateIsJudgedOnlyUnderTheStatedConditions(String availability, boolean isShortened) {
    String options = "-w unique-ids --nemesis partition --availability " + availability;
    Scenario base = MaelstromCommands.load(GOSSIPS, options);
    List<Scenario> gated =
        draws(GOSSIPS, options, 30).stream().filter(each -> !each.thresholds().isEmpty()).toList();

    assertThat(gated)
        .hasSizeBetween(isShortened ? 8 : 1, isShortened ? 22 : 7)
        .allSatisfy(scenario -> {
          assertThat(scenario.network()).isEqualTo(base.network());
          assertThat(scenario.system()).isEqualTo(base.system());
          assertThat(scenario.extensions())
              .isEqualTo(CheckSelection.withAllListed(base).extensions());
          assertThat(scenario.duration().equals(base.duration())).isNotEqualTo(isShortened);
        });
    assertThat(effects(gated).map(each -> each.kind().word()))
        .containsOnly(isShortened ? "partition" : "partitionNemesis");
  }

  @Test
  void theSummarySaysWhatIsLeftOut() {
    assertThat(
            CampaignPlanDescriber.of(
                MaelstromCommands.load(GOSSIPS, "-w broadcast --latency 5"),
                GOSSIPS.protocols(),
                1,
                5))
        .containsEntry("injected", "the stated latency, thread preemption, bursts of requests")
        .hasEntrySatisfying(
            "left out", text -> assertThat(text).startsWith("partition, kill, pause; "));
  }

  @Test
  void correctNodesPass() {
    assertThat(outcomes(GOSSIPS, "-w broadcast")).containsOnly(SeedOutcome.PASSED);
    assertThat(outcomes(FORWARDS_ONCE, "-w broadcast --time-limit 20"))
        .containsOnly(SeedOutcome.PASSED);
  }

  private static Stream<SeedOutcome> outcomes(FakeCluster cluster, String options) {
    return draws(cluster, options, 12).stream()
        .map(each -> new SeedRunner(cluster.protocols()).run(each).outcome());
  }

  private static ShrinkResult shrink(FakeCluster cluster, Scenario failing) {
    return new Shrinker(cluster.protocols(), "test", ShrinkLimits.USUAL)
        .shrink(failing)
        .orElseThrow();
  }

  @Test
  void aLostMessageIsFoundAndShrunkToOnePartitionThatACorrectNodeSurvives() {
    Scenario failing =
        draws(FORWARDS_ONCE, "-w broadcast", 30).stream()
            .filter(each -> !FORWARDS_ONCE.run(each).violations().isEmpty())
            .findFirst()
            .orElseThrow();
    ShrinkResult minimal = shrink(FORWARDS_ONCE, failing);
    Scenario small = minimal.scenario();

    assertThat(small.operations()).hasSize(1);
    assertThat(small.faults())
        .map(Fault::effect)
        .map(each -> each.kind().word())
        .containsExactly("partition");
    assertThat(((MaelstromConfig) small.system().config()).preemption()).isEqualTo(Share.NONE);
    assertThat(small.workload().orElseThrow().clients()).isEqualTo(small.system().nodes().size());
    assertThat(small.extensions().values()).isEmpty();
    assertThat(minimal.runs()).isLessThan(60);
    assertThat(minimal.steps()).hasSize(3).map(Step::who).startsWith("fault");
    assertThat(new SeedRunner(GOSSIPS.protocols()).run(small).outcome())
        .isEqualTo(SeedOutcome.PASSED);
  }

  @ParameterizedTest
  @CsvSource({"total, true", "0.9, false"})
  void onlyTotalAvailabilityIsShrunkToOneOperation(String availability, boolean isOne) {
    FakeCluster refusing =
        new FakeCluster(node ->
            node.answer(
                "generate",
                in ->
                    node.id().equals("n1")
                        ? Json.body("error").put("code", 11)
                        : Json.body("generate_ok").put("id", in.line())));
    Scenario failing =
        MaelstromCommands.load(
            refusing, "-w unique-ids --time-limit 10 --availability " + availability);
    RunResult original = refusing.run(failing);

    assertThat(refusing.run(shrink(refusing, failing).scenario()).operations())
        .hasSize(isOne ? 1 : original.operations().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--nemesis partition | --nemesis partition --time-limit 5 | ''",
        "--nemesis partition | --rate 5 --nemesis partition,kill | ''",
        "--nemesis partition | --nemesis none | the fault partition",
        "--bin 3b/node | --bin 3c/node | another program: 3b/node",
        "--node-count 5 | --node-count 1 | another number of nodes",
        "--concurrency 4n | --concurrency 2n | more clients",
        "--latency 50 | --latency 0 | more latency",
        "--availability total | --rate 5 | stricter checks",
        "-w broadcast --topology line | -w broadcast | other settings",
        "-w txn-rw-register | -w txn-rw-register --consistency-models read-committed | stricter checks",
        "-w txn-rw-register --consistency-models read-committed | -w txn-rw-register | ''"
      })
  void aStoredFailureCountsOnlyWithinTheClaimOfTheOptions(String before, String now, String why) {
    Optional<String> difference =
        new MaelstromCampaignPlugin()
            .whyUnrelated(
                MaelstromCommands.load(GOSSIPS, now), MaelstromCommands.load(GOSSIPS, before));
    assertThat(difference.orElse("")).isEqualTo(why);
  }

  @Test
  void aStallIsReportedAsNeverDrawn() {
    Scenario base = GOSSIPS.load("workload: { service: broadcast }\nfuzz: { faults: [stall] }");
    assertThat(new Swarm(GOSSIPS.protocols()).neverDrawn(base))
        .singleElement()
        .asString()
        .startsWith("no stall is drawn");
  }

  @Test
  void theNemesisCountsAsAPartition() {
    assertThat(new PartitionNemesis(Duration.ofSeconds(1)).kind().injected())
        .isEqualTo(FaultKind.PARTITION);
  }

  @Test
  void aLongRunIsShrunkToAShortOne() {
    Scenario failing = MaelstromCommands.load(FORWARDS_ONCE, "-w broadcast --nemesis partition");

    assertThat(shrink(FORWARDS_ONCE, failing).scenario().duration())
        .isLessThan(Duration.ofSeconds(3));
  }

  /** Shrinking moves faults to 0 s, where they must not blame a node for its set-up. */
  @Test
  void aPartitionAtTheStartSparesTheMessagesOfTheSetUp() {
    List<String> greeted = new ArrayList<>();
    FakeCluster greeting =
        new FakeCluster(node -> {
          broadcast(node, true);
          node.on("hello", in -> greeted.add(node.id()));
          node.answer(
              "topology",
              in -> {
                node.peers().forEach(peer -> node.send(peer, Json.body("hello")));
                return Json.body("topology_ok");
              });
        });

    greeting.run(
        "workload: { service: broadcast }\nfaults: [{ at: 0s, partition: { isolate: n0 } }]",
        "system.nodes=2");

    assertThat(greeted).containsExactlyInAnyOrder("n0", "n1");
  }
}
