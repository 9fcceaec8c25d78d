package dev.faultline.protocols.stream.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.stream.StreamFact;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.SinkFact;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.SilentFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A setting is refused at its place, or causes a warning, or changes the run. */
@Tag("system")
class StreamSettingsTest {
  private static final String SCENARIO =
      """
      system:
        protocol: stream
        nodes: { taskmanagers: 3, brokers: 1, controllers: 1 }
        config:
          { SETTINGS }
      duration: 5s
      network: { latency: 1ms..4ms }
      workload: { clients: 1, rate: 60/s, keys: { count: 10 } }
      """;

  /** A job with back pressure, slow checkpoints and quick restarts. */
  private static final String BUSY =
      """
      broker: { num.partitions: 3 }, window: { size: 100ms }, processingTime: 30ms, \
      uploadTime: 150ms, flink: { \
      parallelism.default: 2, execution.checkpointing.interval: 200ms, \
      heartbeat.interval: 100ms, heartbeat.timeout: 400ms, taskmanager.memory.segment-size: 200B, \
      OPTIONS }\
      """;

  private static final String FAULTS =
      "faults=[{ at: 1s, kill: { target: t1 }, for: 500ms }, { at: 3s, pause: { target: t2 }, for: 1s }]";

  private static Scenario scenario(String config, String... overrides) {
    return Scenarios.parse(SCENARIO.replace("SETTINGS", config), overrides);
  }

  private static long fingerprint(Scenario scenario) {
    return Scenarios.run(scenario).fingerprint();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          window: { size: ^0s }                             | at least 1ms
          window: { size: ^1500us }                         | whole milliseconds
          window: { size: 1s, slide: ^0s }                  | a thousandth
          window: { size: 1s, slide: ^2s }                  | at most the size
          idleness: ^0s                                     | at least 1ms
          processingTime: ^1m                               | at most 10s
          sink.delivery-guarantee: ^exactly-once            | execution.checkpointing.interval
          flink: { parallelism.default: ^0 }                | 1 to 128
          flink: { parallelism.default: ^4 }                | at most 3
          flink: { heartbeat.timeout: ^5000 }               | more than heartbeat.interval
          flink: { execution.checkpointing.interval: ^1ms } | at least 10ms
          flink: { execution.checkpointing.timeout: ^2 d }  | at most 24h
          flink: { restart-strategy.type: ^failure-rate }   | fixed-delay
          flink: { ^restart-strategy: none }                | restart-strategy.type
          flink: { ^heartbeat.intervall: 1s }               | heartbeat.interval'
          """)
  void badInputIsRefusedAtTheCaret(String config, String message) {
    assertThatThrownBy(() -> scenario(config.replace("^", "")))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith("test:5:" + (7 + config.indexOf('^')) + ":")
        .hasMessageContaining(message)
        .hasMessageNotContaining("\n");
  }

  @ParameterizedTest
  @CsvSource({
    "heartbeat.timeout, 3 min, 180s",
    "heartbeat.timeout, 60000, 60s",
    "heartbeat.timeout, 1 d, 24h",
    "heartbeat.interval, 5 seconds, 5s",
    "heartbeat.interval, 20 millis, 20ms",
    "taskmanager.memory.segment-size, 4kb, 4096B",
    "taskmanager.memory.segment-size, 4096, 4KiB",
    "execution.checkpointing.mode, at_least_once, AT_LEAST_ONCE",
    "restart-strategy.type, disable, none",
    "restart-strategy.type, fixeddelay, fixed-delay"
  })
  void valuesMayBeWrittenAsInFlink(String key, String flink, String ours) {
    assertThat(scenario("flink: { " + key + ": " + flink + " }").system().config())
        .isEqualTo(scenario("flink: { " + key + ": " + ours + " }").system().config())
        .isNotEqualTo(StreamConfig.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          uploadTime: 1s                                                      | has no effect
          flink: { execution.checkpointing.timeout: 1s }                      | has no effect
          flink: { restart-strategy.fixed-delay.delay: 2s }                   | has no effect
          flink: { taskmanager.numberOfTaskSlots: 2 }                         | has no effect
          flink: { parallelism.default: 2 }                                   | no window fires
          flink: { execution.checkpointing.interval: 1s }, uploadTime: 1h     | every checkpoint expires
          flink: { execution.checkpointing.interval: 1s }, processingTime: 1s | up to 6540 records
          flink: { execution.checkpointing.interval: 1m }, sink.delivery-guarantee: exactly-once, broker: { transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 1 } | without any fault
          """)
  void ineffectiveSettingsCauseAWarning(String config, String warning) {
    assertThat(Scenarios.settingWarnings(scenario(config)))
        .anyMatch(each -> each.contains(warning));
  }

  @Test
  void aSecondJobManagerIsRefusedAtItsCount() {
    String text = SCENARIO.replace("SETTINGS", "").replace("taskmanagers", "jobmanagers");
    assertThatThrownBy(() -> new ScenarioLoader(Scenarios.PROTOCOLS).parse(text, "test", List.of()))
        .hasMessageStartingWith("test:3:25: system.nodes.jobmanagers: expected 1");
  }

  @Test
  void onlyFactsThatCanBeTracedTriggerFaults() {
    assertThat(Vocabulary.of(scenario("").prepare(Scenarios.PROTOCOLS).deployment()).facts())
        .contains("PreCommitted", "BecameLeader")
        .doesNotContain("RebalanceStarted")
        .doesNotContainAnyElementsOf(
            Stream.of(StreamFact.class, SinkFact.class)
                .flatMap(family -> Stream.of(family.getPermittedSubclasses()))
                .filter(SilentFact.class::isAssignableFrom)
                .map(Class::getSimpleName)
                .toList());
  }

  @Test
  void aFileMayUseFormerKeys(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("flink-conf.yaml"),
        "restart-strategy: fixed-delay\nexecution.buffer-timeout.interval: 5 ms\nexecution.buffer-timeout: 7 ms\n");
    Path file =
        Files.writeString(
            folder.resolve("job.yaml"), SCENARIO.replace("SETTINGS", "flink: flink-conf.yaml"));
    assertThat(new ScenarioLoader(Scenarios.PROTOCOLS).load(file, List.of()).system().config())
        .isEqualTo(
            scenario(
                    "flink: { restart-strategy.type: fixed-delay, execution.buffer-timeout.interval: 5ms }")
                .system()
                .config());
  }

  private static void assertEachChangesTheRun(String options, String prefix, String... settings) {
    String config = BUSY.replace("OPTIONS", options);
    long baseline = fingerprint(scenario(config, FAULTS, "recovery=false"));
    assertThat(settings)
        .noneMatch(setting ->
            fingerprint(
                    scenario(config, FAULTS, "recovery=false", "system.config." + prefix + setting))
                == baseline);
  }

  @Test
  void jobSettingsChangeTheRun() {
    assertEachChangesTheRun(
        "",
        "",
        "window.size=300ms",
        "window.slide=50ms",
        "outOfOrderness=0s",
        "processingTime=1ms",
        "uploadTime=0s",
        "restoreTime=100ms",
        "eventDelay=0s..1s",
        "recordBytes=10",
        "sink.delivery-guarantee=none");
    assertEachChangesTheRun("pipeline.auto-watermark-interval: 10ms", "", "idleness=10ms");
  }

  @Test
  void clusterOptionsChangeTheRun() {
    assertEachChangesTheRun(
        "",
        "flink.",
        "parallelism.default=3",
        "taskmanager.numberOfTaskSlots=2",
        "heartbeat.interval=50",
        "heartbeat.timeout=600",
        "heartbeat.rpc-failure-threshold=-1",
        "pipeline.auto-watermark-interval=50",
        "execution.buffer-timeout.interval=0",
        "taskmanager.memory.segment-size=4kb",
        "taskmanager.network.memory.buffers-per-channel=9",
        "taskmanager.network.memory.floating-buffers-per-gate=0");
  }

  @Test
  void checkpointOptionsChangeTheRun() {
    String prefix = "flink.execution.checkpointing.";
    assertEachChangesTheRun(
        "",
        prefix,
        "interval=1s",
        "mode=AT_LEAST_ONCE",
        "timeout=200ms",
        "min-pause=150ms",
        "max-concurrent-checkpoints=2",
        "unaligned.enabled=true");
    assertEachChangesTheRun(
        "execution.checkpointing.timeout: 200ms", prefix, "tolerable-failed-checkpoints=2");
  }

  @Test
  void restartOptionsChangeTheRun() {
    assertEachChangesTheRun(
        "",
        "flink.restart-strategy.exponential-delay.",
        "initial-backoff=100ms",
        "max-backoff=1s",
        "backoff-multiplier=1.1",
        "jitter-factor=0",
        "attempts-before-reset-backoff=1",
        "reset-backoff-threshold=100ms");
    assertEachChangesTheRun(
        "restart-strategy.type: fixed-delay",
        "flink.restart-strategy.",
        "type=none",
        "fixed-delay.attempts=2",
        "fixed-delay.delay=100ms");
  }
}
