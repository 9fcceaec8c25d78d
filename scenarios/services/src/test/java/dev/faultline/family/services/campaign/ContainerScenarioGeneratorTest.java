package dev.faultline.family.services.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.CampaignPlanDescriber;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.campaign.tolerance.FaultToleranceTester;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.order.Release;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ContainerScenarioGeneratorTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String SCENARIO =
      """
      system:
        protocol: services
        nodes: 4
        config:
          services:
            web: { replicas: 2, endpoints: { page: { calls: [api] } } }
            api: { replicas: 3, readinessProbe: {} }
      network: { zones: [a, b], latency: 2ms }
      workload: { clients: 2, rate: 7/s, timeout: 3s }
      """;

  private static Scenario load(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "architecture", List.of(overrides));
  }

  private static List<Scenario> draw(Scenario base, int seeds) {
    Swarm swarm = new Swarm(PROTOCOLS);
    return IntStream.rangeClosed(1, seeds).mapToObj(seed -> swarm.draw(base, seed)).toList();
  }

  private static List<Effect> effects(List<Scenario> drawn) {
    return drawn.stream()
        .flatMap(scenario -> scenario.faults().stream())
        .map(fault ->
            fault instanceof Fault.Repeated repeated
                ? repeated.rule().effect()
                : ((Fault.Once) fault).action().effect())
        .toList();
  }

  @Test
  void keepsTheArchitectureWithItsLoadAndNetwork() {
    Scenario base = load(SCENARIO);

    assertThat(draw(base, 20))
        .allSatisfy(drawn -> {
          assertThat(drawn.system()).isEqualTo(base.system());
          assertThat(drawn.workload()).isEqualTo(base.workload());
          assertThat(drawn.network()).isEqualTo(base.network());
          assertThat(drawn.duration()).isBetween(Duration.ofMinutes(1), Duration.ofMinutes(6));
          assertThat(drawn.faults()).isNotEmpty();
        });
    assertThat(CampaignPlanDescriber.of(base, PROTOCOLS, 1, 2))
        .containsEntry("kept", "system, network, disk, clocks, workload");
  }

  @Test
  void drawsOnlyTheSettingsThatTheFuzzSectionStates() {
    Scenario base =
        load(
            SCENARIO,
            "fuzz={ nodes: 6, rate: 9/s, loss: 1%, damage: 10%, drift: 1%, faults: [drain] }");

    List<Scenario> all = draw(base, 10);

    assertThat(effects(all)).isNotEmpty().allMatch(Effect.Drain.class::isInstance);
    assertThat(all)
        .allSatisfy(drawn -> {
          assertThat(drawn.system().nodes()).hasSize(6);
          assertThat(drawn.system().config()).isEqualTo(base.system().config());
          assertThat(drawn.workload().orElseThrow().rate()).contains(new Rate(9));
          assertThat(drawn.workload().orElseThrow().timeout()).hasSeconds(3);
          assertThat(drawn.network().loss()).isEqualTo(Share.parse("1%"));
          assertThat(drawn.network().latency()).isEqualTo(base.network().latency());
          assertThat(drawn.disk().damage()).isEqualTo(Share.parse("10%"));
          assertThat(drawn.clocks().drift()).isEqualTo(Drift.parse("1%"));
        });
  }

  @Test
  void everyKeyOfTheFuzzSectionCanBeStated() {
    Scenario base =
        load(
            SCENARIO,
            "fuzz={ serviceTime: 1us, latency: 1ms, loss: 1%, duplicate: 1%, corrupt: 1%, burst: true, fifo: false, links: 1, sync: 1ms, damage: 1%, holes: true, drift: 1%, offset: 1s, clients: 3, rate: 9/s, keys: 5, timeout: 4s }");

    Scenario drawn = draw(base, 1).getFirst();

    assertThat(drawn.system().config()).isEqualTo(base.system().config());
    assertThat(drawn.network().links()).hasSize(1);
    assertThat(drawn.workload().orElseThrow().clients()).isEqualTo(3);
  }

  /** The witness of a stored failure would leave the run of any other seed undecided. */
  @Test
  void aGeneratedScenarioIsNoRegressionTest() {
    Found found = new Found("liveness", "1.0", List.of());
    Scenario stored = load(SCENARIO).edited(draft -> draft.found = Optional.of(found));
    PinnedScenarioSections pinned = new PinnedScenarioSections(stored, List.of(), Optional.empty());

    Scenario drawn =
        new ContainerScenarioGenerator(PROTOCOLS, false, pinned, SeededRandom.of("swarm", 2))
            .scenario(2);

    assertThat(drawn.found()).isEmpty();
  }

  @Test
  void drawsALightLoadIfTheScenarioHasNone() {
    Scenario base = load(SCENARIO).edited(draft -> draft.workload = Optional.empty());

    assertThat(draw(base, 1).getFirst().workload().orElseThrow().rate()).contains(new Rate(5));
  }

  @Test
  void drawsFaultsOfHostsPodsEdgesAndReleases() {
    List<NodeId> web = List.of(NodeId.of("web"));
    List<NodeId> api = List.of(NodeId.of("api"));

    assertThat(effects(draw(load(SCENARIO), 150)))
        .contains(
            new Effect.Rollout(NodeId.of("api"), Release.HEALTHY),
            new Effect.Crash(new Target.RandomOf(1, "api"), false))
        .anyMatch(effect -> effect instanceof Effect.Rollout bad && bad.release().neverReady())
        .anyMatch(effect ->
            effect instanceof Effect.Drain(Target.Named(List<NodeId> hosts)) && hosts.size() > 1)
        .anyMatch(effect ->
            effect instanceof Effect.Noise edge
                && edge.from().listed().equals(web)
                && edge.to().listed().equals(api));
  }

  @Test
  void factsTriggerFaultsThatMayInterruptTheControlPlane() {
    List<FaultRule> rules =
        draw(load(SCENARIO), 150).stream()
            .flatMap(scenario -> scenario.faults().stream())
            .filter(Fault.Repeated.class::isInstance)
            .map(fault -> ((Fault.Repeated) fault).rule())
            .toList();

    assertThat(rules)
        .extracting(rule ->
            ((FaultRule.EventOccurred) ((FaultRule.Each) rule.schedule()).trigger()).event().name())
        .contains("RolloutStarted", "PrimaryPromoted");
    assertThat(rules)
        .filteredOn(
            rule -> rule.effect().isAimedAt(new Target.Named(List.of(NodeId.of("kube-apiserver")))))
        .extracting(rule -> rule.effect().kind().word())
        .contains("crash")
        .isSubsetOf("crash", "kill", "stop", "pause", "slow");
  }

  @Test
  void everyDrawnScenarioCanBeWrittenAndReadAgain() {
    ScenarioWriter writer = new ScenarioWriter(PROTOCOLS);
    for (Scenario drawn : draw(load(SCENARIO), 150)) {
      assertThat(load(writer.print(drawn, Optional.empty())).faults()).isEqualTo(drawn.faults());
    }
  }

  @Test
  void toleranceTrialsCanRunAndPromiseNoAvailability() {
    assertThat(new FaultToleranceTester("services", 3, List.of(), PROTOCOLS, 1).assumptions())
        .flatMap(each -> Stream.concat(each.inside().stream(), each.beyond().stream()).toList())
        .isNotEmpty()
        .noneMatch(each -> each.served() || each.settings().contains("network.checksums=false"));
  }

  @Test
  void factsThatTriggerNothingAreNotOffered() {
    assertThat(Vocabulary.of(PROTOCOLS.deploy(load(SCENARIO).system())).facts())
        .contains("PodEvicted")
        .doesNotContain("AttemptSent", "Crashed");
  }
}
