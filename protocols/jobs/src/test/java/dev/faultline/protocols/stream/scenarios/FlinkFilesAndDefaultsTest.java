package dev.faultline.protocols.stream.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class FlinkFilesAndDefaultsTest {
  private final Path folder;
  private final List<String> remarks = new ArrayList<>();

  FlinkFilesAndDefaultsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "parallelism:\n  # comment\n  default: 2\nexecution:\n  checkpointing:\n    interval: 10 s\n"
            + "    unaligned: true\nrest:\n  address: localhost",
        "parallelism.default: 2 # two\r\nexecution.checkpointing:\r\n  interval: 10000\r\n"
            + "  unaligned.enabled: true",
        "parallelism.default: 2\nexecution.checkpointing.interval: 10s\ns3.secret-key: @not yaml\n"
            + "taskmanager.memory.segment-size: 32KB\n"
            + "execution.checkpointing.unaligned: true",
        "parallelism.default: 2\nexecution.checkpointing: { interval: 10 s, unaligned: true }\n"
            + "taskmanager.memory.segment-size: 32 kibibytes",
        "kind: FlinkDeployment\nspec:\n  job: { parallelism: 2 }\n  flinkConfiguration:\n"
            + "    execution.checkpointing: { interval: 10s, unaligned.enabled: 'true' }"
      })
  void nestedAndFlatFilesGiveTheSameOptions(String text) throws IOException {
    String options =
        "flink: { parallelism.default: 2, execution.checkpointing.interval: 10s,"
            + " execution.checkpointing.unaligned.enabled: true }";
    assertThat(load(text).system().config())
        .isEqualTo(Scenarios.parse(yaml(options, "")).system().config());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          execution:; checkpoint:;  interval: 2s | did you mean 'execution.checkpointing.interval'?
          rest.port: 1;parallelism: 2 | expected parallelism.default
          flink:; parallelism.default: 2 | did you mean 'parallelism.default'?
          environment:; FLINK_PROPERTIES: 'parallelism.default: 2' | sets 'parallelism.default'
          kind: FlinkDeployment;spec:; job: { args: [--execution.checkpointing.interval, 1s] } | in spec.job.args
          kind: FlinkDeployment;spec:; job: { args: [-Drestart-strategy=none] } | restart-strategy.type
          kind: FlinkDeployment;spec:; job: { execution.checkpointing.interval: 1s } | reads it in spec.flinkConfiguration
          kind: FlinkDeployment;spec:; podTemplate: { env: [{ value: 'heartbeat.timeout: 1min' }] } | in spec.podTemplate
          services:; web: { image: nginx } | expected lines such as parallelism.default: …
          """)
  void otherNestingIsRefused(String lines, String message) {
    assertThatThrownBy(() -> load(lines.replace(';', '\n'))).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sink.delivery-guarantee: exactly-once | '' | does not start | producer.transaction.timeout.ms=60s
          '' | { at: 1s, for: 1s, pause: { target: t1 } } | default is none | sink.delivery-guarantee=at-least-once
          broker: { log.retention.ms: 1s } | '' | at the earliest | consumer.auto.offset.reset=earliest
          '' | { at: 1s, for: 5s, kill: { target: t1 } } | up to 20s | flink.heartbeat.interval=1s
          '' | { at: 1s, for: 5s, kill: { target: t1 } } | lower bounds | restoreTime=0s
          '' | { at: 1s, for: 5s, kill: { target: j1 } } | lower bounds | restoreTime=0s
          '' | { at: 1s, slow: { target: t1, factor: 2x } } | as fast as before | processingTime=1ms
          '' | { at: 1s, for: 6m, kill: { target: t1 } } | every 5m | flink.restart-strategy.type=exponential-delay
          """)
  void aDefaultThatIsNotFlinksIsPointedOutWhereItMatters(
      String config, String fault, String warning, String remedy) {
    String flink =
        "flink: { execution.checkpointing.interval: 5s, restart-strategy.type: fixed-delay }, ";
    assertThat(warnings(yaml(flink + config, fault))).contains(warning);
    assertThat(warnings(yaml(flink + config, fault), "system.config." + remedy))
        .doesNotContain(warning);
    assertThat(warnings(yaml(flink, ""))).isEmpty();
  }

  @Test
  void aSlowdownDoesNotDependOnTheDeliveryGuarantee() {
    String config = "flink: { execution.checkpointing.interval: 5s }, processingTime: 1ms";

    assertThat(warnings(yaml(config, "{ at: 1s, slow: { target: t1, factor: 2x } }"))).isEmpty();
  }

  @Test
  void anOptionInAFileThatHasNoEffectIsPointedOut() throws IOException {
    assertThat(Scenarios.settingWarnings(load("execution:\n  checkpointing:\n    timeout: 1min")))
        .anyMatch(warning -> warning.contains("timeout has no effect"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          high-availability.type: NONE | j1 | the job is lost
          slot.request.timeout: 1min | t1 | without a limit
          """)
  void statingAnOptionThatIsNotSimulatedKeepsItsWarning(
      String option, String node, String warning) {
    String flink = "flink: { restart-strategy.type: fixed-delay, " + option + " }";
    assertThat(warnings(yaml(flink, "{ at: 1s, for: 6m, kill: { target: " + node + " } }")))
        .contains(warning);
  }

  @ParameterizedTest
  @CsvSource({
    "high-availability.type: kubernetes, j1, the job is lost, false",
    "high-availability: zookeeper, j1, the job is lost, false",
    "high-availability.type: NONE, j1, the job is lost, true",
    "high-availability.storageDir: /a, j1, the job is lost, true",
    "taskmanager.resource-id: a, t1, its predecessor, false",
    "rest.port: 1, t1, its predecessor, true"
  })
  void anOptionThatConfirmsTheModelEndsItsWarning(
      String option, String node, String warning, boolean warns) throws IOException {
    Scenario scenario =
        load(option, "faults=[{ at: 1s, for: 5s, kill: { target: " + node + " } }]");
    assertThat(String.join("\n", Scenarios.settingWarnings(scenario)).contains(warning))
        .isEqualTo(warns);
    assertThat(String.join("\n", remarks).contains("not simulated")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({
    "taskmanager.memory.segment-size, 1MB, 1MiB",
    "taskmanager.memory.segment-size, 8kB, 8KiB",
    "taskmanager.memory.segment-size, 1 Mebibytes, 1MiB",
    "taskmanager.memory.segment-size, 1000000, 1MB",
    "heartbeat.timeout, 2 MIN, 120s",
    "heartbeat.timeout, 30S, 30s",
    "heartbeat.timeout, 1 H, 3600s",
    "heartbeat.interval, 500 MS, 0.5s",
    "heartbeat.interval, 2000 Micros, 2ms"
  })
  void unitsAreFlinksInAnyCaseAndSurviveStoring(String key, String flink, String ours)
      throws IOException {
    Scenario scenario = load(key + ": " + flink);
    assertThat(scenario.system().config())
        .isEqualTo(
            Scenarios.parse(yaml("flink: { " + key + ": " + ours + " }", "")).system().config())
        .isEqualTo(
            Scenarios.parse(
                    new ScenarioWriter(Scenarios.PROTOCOLS).print(scenario, Optional.empty()))
                .system()
                .config());
  }

  @Test
  void aMegabyteInAFileIsBinary() throws IOException {
    Scenario scenario = load("taskmanager.memory.segment-size: 1MB");
    assertThat(((StreamConfig) scenario.system().config()).flink().segmentSize().bytes())
        .isEqualTo(1048576L);
  }

  @ParameterizedTest
  @CsvSource({"v1_17, true", "v1_20, false"})
  void anotherVersionIsPointedOut(String version, boolean warns) throws IOException {
    load("kind: FlinkDeployment\nspec:\n  flinkVersion: " + version);
    assertThat(String.join("\n", remarks).contains("defaults of Flink 1.20")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          job: { upgradeMode: last-state } | execution.checkpointing.interval: 5m
          job: { upgradeMode: last-state }; flinkConfiguration: { execution.checkpointing.interval: 1s } | execution.checkpointing.interval: 1s
          job: { parallelism: 0, upgradeMode: savepoint } | ''
          job: { parallelism: 1 }; taskManager: { replicas: 3 }; flinkConfiguration: { taskmanager.numberOfTaskSlots: 2 } | parallelism.default: 6, taskmanager.numberOfTaskSlots: 2
          taskManager: { replicas: 3 }; flinkConfiguration: { parallelism.default: 2 } | parallelism.default: 2
          flinkConfiguration: { parallelism.default: 3 };---;kind: FlinkSessionJob;spec:; job: { parallelism: 2 } | parallelism.default: 2
          """)
  void resourcesGiveTheOptionsThatTheOperatorSets(String spec, String options) throws IOException {
    assertThat(load("kind: FlinkDeployment\nspec:\n " + spec.replace(';', '\n')).system().config())
        .isEqualTo(Scenarios.parse(yaml("flink: { " + options + " }", "")).system().config());
  }

  @Test
  void theReplicasOfADeploymentAreTheTaskManagers() throws IOException {
    assertThat(
            load("kind: FlinkDeployment\nspec: { taskManager: { replicas: 5 } }").system().nodes())
        .anyMatch(node -> node.toString().equals("t5"));
  }

  private static String warnings(String yaml, String... overrides) {
    return String.join("\n", Scenarios.settingWarnings(Scenarios.parse(yaml, overrides)));
  }

  private static String yaml(String config, String fault) {
    return "duration: 10m\nsystem: { protocol: stream, config: { %s } }\nfaults: [%s]"
        .formatted(config, fault);
  }

  private Scenario load(String options, String... overrides) throws IOException {
    Files.writeString(folder.resolve("config.yaml"), options);
    Path file = Files.writeString(folder.resolve("job.yaml"), yaml("flink: config.yaml", ""));
    return new ScenarioLoader(Scenarios.PROTOCOLS, remarks::add).load(file, List.of(overrides));
  }
}
