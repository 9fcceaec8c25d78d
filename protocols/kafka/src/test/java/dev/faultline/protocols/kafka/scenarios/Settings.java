package dev.faultline.protocols.kafka.scenarios;

import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Optional;

/** Loads scenarios that consist of Kafka's settings. */
final class Settings {

  private Settings() {}

  /** Returns a scenario whose configuration is in line 3. */
  static String yaml(String config) {
    return "system:\n  protocol: kafka\n  config: { " + config + " }\n";
  }

  static KafkaConfig config(Scenario scenario) {
    return (KafkaConfig) scenario.system().config();
  }

  static KafkaConfig config(String config, String... overrides) {
    return plan(config, overrides).config();
  }

  static ResolvedClusterConfig plan(String config, String... overrides) {
    Scenario scenario = Scenarios.parse(yaml(config), overrides);
    return ResolvedClusterConfig.of(config(scenario), scenario.system().nodes());
  }

  static String print(Scenario scenario) {
    return new ScenarioWriter(Scenarios.PROTOCOLS).print(scenario, Optional.empty());
  }
}
