package dev.faultline.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.KafkaConfigWarnings;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunSettings;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DrawnSettingsTest {
  private final Swarm swarm = new Swarm(Scenarios.PROTOCOLS);

  @Test
  void everyDrawIsValidAndCausesNoWarning() {
    List<ResolvedClusterConfig> plans = new ArrayList<>();
    for (int seed = 0; seed < 2_000; seed++) {
      List<NodeId> nodes = new ArrayList<>(ResolvedClusterConfig.BROKERS.numbered(1 + seed % 5));
      nodes.addAll(ResolvedClusterConfig.CONSUMERS.numbered(seed % 4));
      ResolvedClusterConfig plan =
          ResolvedClusterConfig.of(
              KafkaConfig.DEFAULT.draw(nodes, SeededRandom.of("test", seed)), nodes);
      assertThat(
              KafkaConfigWarnings.misfits(
                  plan, RunSettings.calm(seed, Duration.ofSeconds(1), nodes)))
          .isEmpty();
      plans.add(plan);
    }
    assertThat(plans)
        .filteredOn(plan -> plan.config().usesTransactions())
        .hasSizeBetween(400, 1_000);
    assertThat(plans)
        .extracting(plan -> plan.config().consumer().rebalanceProtocol())
        .contains(RebalanceProtocol.values());
  }

  @Test
  void drawnScenariosFollowTheirTimeScaleAndCanBeStored() {
    ScenarioWriter writer = new ScenarioWriter(Scenarios.PROTOCOLS);
    for (Scenario drawn : draw("")) {
      assertThat(drawn.duration().dividedBy(config(drawn).timeScale())).isBetween(7L, 85L);
      assertThat(drawn.system().upgrade()).isEmpty();
      assertThat(Scenarios.parse(print(drawn)).system()).isEqualTo(drawn.system());
      assertThat(Scenarios.parse(writer.printBriefly(drawn)).system()).isEqualTo(drawn.system());
    }
  }

  @Test
  void statedKeysAreFixedAndTheRestIsDrawn() {
    String[] stated = {
      "fuzz.config.producer.acks={ oneOf: [0, 1] }",
      "fuzz.config.broker.default.replication.factor=3"
    };
    List<KafkaConfig> drawn = draw("", stated).stream().map(DrawnSettingsTest::config).toList();
    assertThat(drawn)
        .extracting(config -> config.producer().acks())
        .containsOnly(Acks.NONE, Acks.LEADER);
    assertThat(drawn)
        .extracting(config -> config.broker().defaultReplicationFactor())
        .containsOnly(3);
    assertThat(drawn).allMatch(config -> config.producer().requestTimeout().toSeconds() < 10);
    Scenario base = Scenarios.parse(yaml(""), stated);
    assertThat(Scenarios.parse(print(base))).isEqualTo(base);
  }

  @Test
  void aValueThatNeverFitsIsReported() {
    Scenario base = Scenarios.parse(yaml(""), "fuzz.config.broker.default.replication.factor=9");
    assertThat(swarm.neverDrawn(base))
        .anyMatch(line -> line.contains("fuzz.config.broker.default.replication.factor"));
  }

  @Test
  void aKeptSystemStaysAsWritten() {
    assertThat(draw("", "fuzz.keep=[system]").stream().map(DrawnSettingsTest::config))
        .containsOnly(KafkaConfig.DEFAULT);
  }

  @Test
  void namesOfGroupsAndTopicsAreKept() {
    for (Scenario drawn : draw("topics: { a: {}, b: {} }, groups: { billing: { output: b } }")) {
      assertThat(config(drawn).topics()).containsOnlyKeys("a", "b");
      assertThat(config(drawn).groups()).containsOnlyKeys("billing");
    }
  }

  private List<Scenario> draw(String config, String... overrides) {
    Scenario base = Scenarios.parse(yaml(config), overrides);
    return LongStream.rangeClosed(1, 30).mapToObj(seed -> swarm.draw(base, seed)).toList();
  }

  private static String yaml(String config) {
    return "system: { protocol: kafka, config: { " + config + " } }";
  }

  private static KafkaConfig config(Scenario scenario) {
    return (KafkaConfig) scenario.system().config();
  }

  private static String print(Scenario scenario) {
    return new ScenarioWriter(Scenarios.PROTOCOLS).print(scenario, Optional.empty());
  }
}
