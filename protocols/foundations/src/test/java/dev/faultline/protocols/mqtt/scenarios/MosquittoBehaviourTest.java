package dev.faultline.protocols.mqtt.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.mqtt.MosquittoConfig;
import dev.faultline.protocols.mqtt.MosquittoConfig.Persistence;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttDiagnostics;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The broker's queue limit and persistence, as Mosquitto 2.0.11 behaves, and Paho's clients. */
@Tag("system")
class MosquittoBehaviourTest {
  private static final String SUBSCRIBER_AWAY = "{ at: 1s, for: 9s, kill: { target: s1 } }";

  /** Publishes 20 messages from 2 s on, 100 ms apart. */
  private static String yaml(String config, String faults) {
    String operations =
        IntStream.range(0, 20)
            .mapToObj(i ->
                "{ at: " + (2000 + 100 * i) + "ms, client: c1, publish: { payload: v" + i + " } }")
            .collect(Collectors.joining(", "));
    return """
    system: { protocol: mqtt, config: { CONFIG } }
    duration: 12s
    network: { latency: 5ms, tcp: true }
    workload: { clients: 1, open: unlimited, timeout: 30s }
    operations: [OPERATIONS]
    faults: [FAULTS]
    """
        .replace("CONFIG", config)
        .replace("OPERATIONS", operations)
        .replace("FAULTS", faults);
  }

  private static RunResult run(String config, String faults, String... overrides) {
    return Scenarios.runWithoutViolations(Scenarios.parse(yaml(config, faults), overrides));
  }

  private static double figure(RunResult result, String key) {
    MetricValue value = result.measurements().value(key).orElseThrow();
    assertThat(value.isExact()).as(key).isTrue();
    return value.amount();
  }

  @ParameterizedTest
  @CsvSource({"5, 15", "20, 0", "0, 0"})
  void aFullQueueDropsAcknowledgedMessages(int limit, int dropped) {
    RunResult result = run("max_queued_messages: " + limit, SUBSCRIBER_AWAY);
    assertThat(figure(result, "dropped")).isEqualTo(dropped);
    assertThat(figure(result, "lost")).isEqualTo(dropped);
    assertThat(figure(result, "delivered")).isEqualTo(20 - dropped);
  }

  @Test
  void aConnectedSubscriberHasItsWindowBeyondTheQueue() {
    RunResult result =
        run(
            "max_queued_messages: 5, max_inflight_messages: 3",
            "{ at: 1s, for: 9s, pause: { target: s1 } }");
    assertThat(figure(result, "delivered")).isEqualTo(5 + 3);
  }

  /** Three messages are in flight when the connection closes. */
  @Test
  void theWindowOfADisconnectedSubscriberCountsAgainstTheQueue() {
    RunResult result =
        run(
            "max_queued_messages: 5, max_inflight_messages: 3",
            "{ at: 1s, for: 2s, pause: { target: s1 } }, { at: 2250ms, for: 7s, kill: { target: s1 } }");

    assertThat(figure(result, "delivered")).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          persistence: sync                                                  | crash | 0
          persistence: sync                                                  | wipe  | 20
          persistence: false                                                 | stop  | 20
          persistence: true                                                  | stop  | 0
          persistence: true                                                  | kill  | 20
          persistence: true, autosave_interval: 3                            | kill  | 10
          persistence: true, autosave_interval: 8, autosave_on_changes: true | kill  | 5
          """)
  void aRestartLosesWhatWasNotSaved(String config, String fault, int lost) {
    for (int qos = 1; qos <= 2; qos++) {
      RunResult result =
          run(
              config + ", qos: " + qos,
              SUBSCRIBER_AWAY + ", { at: 5s, for: 500ms, " + fault + ": { target: b1 } }");
      assertThat(figure(result, "lost")).isEqualTo(lost);
      assertThat(figure(result, "delivered")).isEqualTo(20 - lost);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cleanSession: false, persistence: false", "cleanSession: true"})
  void aBacklogRacesWithTheSubscriptionAfterARestart(String config) {
    Map<Boolean, List<RunResult>> byLoss =
        IntStream.rangeClosed(1, 8)
            .mapToObj(
                seed -> run(config, "{ at: 1s, for: 2s, stop: { target: b1 } }", "seed=" + seed))
            .collect(Collectors.partitioningBy(result -> figure(result, "lost") > 0));
    assertThat(byLoss.get(true)).isNotEmpty();
    assertThat(byLoss.get(false))
        .isNotEmpty()
        .allSatisfy(result ->
            assertThat(result.measurements().notes()).anyMatch(note -> note.contains("a race")));
  }

  @ParameterizedTest
  @CsvSource({"sync, 0s, 0s", "false, 0s, 0s", "false, 200ms, 1900ms"})
  void aRestartBeforeAnySubscriptionOrInTheWarmUpIsNoRace(
      String persistence, String stopAt, String warmUp) {
    RunResult result =
        run(
            "cleanSession: false, persistence: " + persistence,
            "{ at: " + stopAt + ", for: 100ms, kill: { target: b1 } }",
            "measure.from=" + warmUp);
    assertThat(figure(result, "delivered")).isEqualTo(20);
    assertThat(result.measurements().notes()).noneMatch(note -> note.contains("a race"));
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 10"})
  void onlyACleanSessionDiscardsMessagesInFlight(boolean clean, int discarded) {
    RunResult result =
        run(
            "persistence: false, cleanSession: " + clean,
            "{ at: 1s, for: 4s, crash: { target: b1 } }");
    assertThat(figure(result, "unacknowledged")).isEqualTo(discarded);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          qos: 1                          | 0
          qos: 1, publishQueue: 0         | 20
          qos: 1, publishQueue: 15        | 5
          qos: 0                          | 20
          qos: 0, publishQueue: unlimited | 0
          """)
  void aDisconnectedDeviceFailsPublicationsBeyondItsQueue(String config, int failed) {
    RunResult result = run(config, "{ at: 1s, for: 4s, kill: { target: b1 } }");
    assertThat(figure(result, "unacknowledged")).isEqualTo(failed);
    assertThat(
            result.measurements().notes().stream()
                .anyMatch(note -> note.contains("Paho's Java client")))
        .isEqualTo(config.equals("qos: 1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mosquitto: m.conf                              | OFF
          mosquitto: m.conf, persistence: true           | PERIODIC
          mosquitto: { file: m.conf, persistence: sync } | SYNC
          mosquitto: old.conf                            | PERIODIC
          mosquitto: m.conf, retained_persistence: true  | PERIODIC
          """)
  void aFileHasMosquittosDefaultsForTheKeysThatItOmits(
      String config, Persistence persistence, @TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("m.conf"),
        "# comment\nlistener 1883\nlistener 8883\nmax_queued_messages 50\n");
    Files.writeString(
        folder.resolve("old.conf"), "retained_persistence true\nmax_queued_messages 50\n");
    Path file = Files.writeString(folder.resolve("s.yaml"), yaml(config, ""));
    Scenario scenario = new ScenarioLoader(Scenarios.PROTOCOLS).load(file, List.of());
    assertThat(((MqttConfig) scenario.system().config()).mosquitto())
        .isEqualTo(new MosquittoConfig(50, Optional.of(20), persistence, 1800, false));
  }

  @Test
  void aBridgesCleanSessionIsAKnownKeyThatLeavesTheClientsAlone() {
    Scenario scenario = Scenarios.parse(yaml("mosquitto: { cleansession: true }", ""));
    assertThat(((MqttConfig) scenario.system().config()).cleanSession()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          qos: 1                                 | b1      | cleanSession mosquitto.persistence
          qos: 1                                 | s1      | cleanSession
          cleanSession: false                    | brokers | mosquitto.persistence
          cleanSession: false, persistence: sync | b1      | ''
          cleanSession: true                     | b1      | ''
          """)
  void defaultsThatRealSystemsLackAreNamedIfAFaultTestsThem(
      String config, String target, String settings) {
    Scenario scenario =
        Scenarios.parse(yaml(config, "{ at: 1s, kill: { target: " + target + " } }"));
    assertThat(
            Scenarios.settingWarnings(scenario).stream()
                .map(warning -> warning.substring(0, warning.indexOf(':')))
                .collect(Collectors.joining(" ")))
        .isEqualTo(settings);
  }

  private static boolean hasNote(RunResult result, String words) {
    return result.measurements().notes().stream().anyMatch(note -> note.contains(words));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 5, pause, true",
    "0, 20, pause, false",
    "0, 0, pause, false",
    "1, 5, pause, false",
    "0, 5, crash, false"
  })
  void aRunSaysIfMosquittoWouldDropMessagesOfQos0(int qos, int limit, String fault, boolean says) {
    RunResult result =
        run(
            "qos: " + qos + ", max_queued_messages: " + limit,
            "{ at: 1s, for: 9s, " + fault + ": { target: s1 } }");
    assertThat(hasNote(result, "20 messages behind at QoS 0")).isEqualTo(says);
    assertThat(hasNote(result, "behind")).isEqualTo(says);
  }

  @ParameterizedTest
  @CsvSource({"kill, 20", "stop, 0"})
  void duplicatesAtQos2AreShownAndExplained(String fault, int duplicates) {
    RunResult result =
        run(
            "qos: 2, persistence: true, autosave_interval: 1, autosave_on_changes: true",
            "{ at: 1s, for: 4s, kill: { target: s1 } }, { at: 8s, for: 1s, "
                + fault
                + ": { target: b1 } }");
    assertThat(figure(result, "duplicates")).isEqualTo(duplicates);
    assertThat(hasNote(result, "QoS 2 does not prevent")).isEqualTo(duplicates > 0);
    assertThat(result.measurements().problems())
        .filteredOn(problem -> problem.summary().equals("20 duplicates were delivered at QoS 2"))
        .hasSize(Math.min(duplicates, 1));
  }

  @ParameterizedTest
  @CsvSource({"0, 10, true", "0, 1800, false", "1000, 10, false"})
  void aRunSaysIfItSavedALongQueue(int limit, int interval, boolean says) {
    RunResult result =
        run(
            "persistence: true, max_queued_messages: " + limit + ", autosave_interval: " + interval,
            "{ at: 1s, kill: { target: s1 } }",
            "recovery=false",
            "operations=[]",
            "workload={ clients: 4, rate: 1000/s, open: unlimited }");
    assertThat(hasNote(result, "rewrites all queued messages")).isEqualTo(says);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          qos: 2                         | faults=[{ at: 1s, for: 1s, kill: { target: s1 } }] | system.config.subscriptionQos=1 | await PUBREL
          qos: 2                         | faults=[{ at: 1s, rollingRestart: { target: s1, down: 1s, every: 1s } }] | system.config.subscriptionQos=1 | await PUBREL
          """)
  void aScenarioThatDependsOnADifferenceIsWarned(
      String config, String cause, String cure, String subject) {
    String yaml = yaml(config + ", cleanSession: false", "");
    assertThat(Scenarios.settingWarnings(Scenarios.parse(yaml, cause)))
        .singleElement()
        .asString()
        .contains(subject);
    assertThat(Scenarios.settingWarnings(Scenarios.parse(yaml, cause, cure))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          qos: 2                         | network.latency=30ms  | system.config.qos=1      | a round trip longer
          qos: 1                         | workload.clients=1100 | workload.clients=1000    | ulimit
          """)
  void aDifferenceThatNoSettingRemovesIsNoted(
      String config, String cause, String cure, String subject) {
    assertThat(Scenarios.settingWarnings(Scenarios.parse(yaml(config, ""), cause)))
        .anyMatch(warning -> warning.contains(subject));
    assertThat(Scenarios.settingWarnings(Scenarios.parse(yaml(config, ""), cause, cure))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, b1, true", "sync, b1, false", "false, s1, false"})
  void aRunSaysIfItDependsOnSubscribingAgain(String persistence, String target, boolean says) {
    RunResult result =
        run(
            "persistence: " + persistence,
            "{ at: 500ms, for: 100ms, kill: { target: " + target + " } }");
    assertThat(hasNote(result, "subscribed again")).isEqualTo(says);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          max_queued_messages: 5 | { at: 1s, for: 9s, kill: { target: s1 } } | mqtt/queue-limit
          persistence: false     | { at: 1s, for: 9s, kill: { target: s1 } }, { at: 6s, for: 1s, kill: { target: b1 } } | mqtt/lost-sessions
          qos: 1                 | { at: 0s, for: 9s, kill: { target: s1 } } | mqtt/before-subscription
          """)
  void onlyTheCauseOfMissingMessagesIsNamed(String config, String faults, String id) {
    assertThat(run(config, faults).measurements().diagnostics())
        .filteredOn(each ->
            each.kind() != Diagnostic.Kind.DIFFERENCE && !MqttDiagnostics.FIRST_HOP.matches(each))
        .map(Diagnostic::id)
        .containsExactly(id);
  }

  @Test
  void theScopeOfAvailabilityIsNamedOnlyIfSubscribersFaredWorse() {
    assertThat(run("qos: 1", "").measurements().notes()).isEmpty();
    assertThat(hasNote(run("qos: 1", SUBSCRIBER_AWAY), "from device to broker")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, c1, 1", "1, clients, 1", "0, c1, 0", "1, b1, 0"})
  void theRestartOfADeviceWithASessionCausesAWarning(int qos, String target, int warnings) {
    Scenario scenario =
        Scenarios.parse(
            yaml("qos: " + qos, "{ at: 1s, for: 1s, kill: { target: " + target + " } }"));
    assertThat(Scenarios.settingWarnings(scenario))
        .filteredOn(warning -> warning.contains("in memory"))
        .hasSize(warnings);
  }
}
