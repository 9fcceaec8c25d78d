package dev.faultline.kafka.settings;

import dev.faultline.protocols.kafka.config.ClusterPlan;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScenarioWriter;
import java.util.List;
import java.util.Optional;

/** Loads scenarios that consist of Kafka's settings. */
final class Settings {
  static final Protocols INSTALLED = Protocols.installed();

  private Settings() {}

  /** Returns a scenario whose configuration is in line 3. */
  static String yaml(String config) {
    return "system:\n  protocol: kafka\n  config: { " + config + " }\n";
  }

  static Scenario parse(String yaml, String... overrides) {
    return new ScenarioLoader(INSTALLED).parse(yaml, "test", List.of(overrides));
  }

  static KafkaConfig config(Scenario scenario) {
    return (KafkaConfig) scenario.system().config();
  }

  static KafkaConfig config(String config, String... overrides) {
    return plan(config, overrides).config();
  }

  static ClusterPlan plan(String config, String... overrides) {
    Scenario scenario = parse(yaml(config), overrides);
    return ClusterPlan.of(config(scenario), scenario.system().nodes());
  }

  static String print(Scenario scenario) {
    return new ScenarioWriter(INSTALLED).print(scenario, Optional.empty());
  }
}
