package dev.faultline.protocols.mqtt.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each level costs and promises in whole runs, and that every setting takes effect. */
@Tag("system")
class MqttScenariosTest {
  private static final String SCENARIO =
      """
      system:
        protocol: mqtt
        config: { SETTINGS }
      duration: 8s
      network: { latency: 20ms..60ms, tcp: true }
      workload: { clients: 3, rate: 40/s, timeout: 30s }
      faults: [{ at: 2s, for: 3s, crash: { target: b1 } }]
      """;

  private static Scenario scenario(String config, String... overrides) {
    return Scenarios.parse(SCENARIO.replace("SETTINGS", config), overrides);
  }

  @ParameterizedTest
  @CsvSource({"0, 2, 2", "1, 2, 4", "2, 2, 8", "2, 1, 6", "2, 0, 5", "1, 0, 3"})
  void eachHopTakesOneTwoOrFourPackets(int qos, int subscriptionQos, int packets) {
    Scenarios.runPassing(
        scenario(
            "qos: " + qos + ", subscriptionQos: " + subscriptionQos,
            "faults=[]",
            "network.latency=1ms",
            "checks=[mqtt, { figure: { packetsPerMessage: { atLeast: "
                + (packets - 0.125)
                + ", atMost: "
                + packets
                + " } } }]"));
  }

  @ParameterizedTest
  @CsvSource({"0, atLeast: 1, atMost: 0", "1, atMost: 0, atLeast: 1", "2, atMost: 0, atMost: 0"})
  void aCrashLosesOrDuplicatesByLevel(int qos, String lost, String duplicates) {
    Scenarios.runPassing(
        scenario(
            "keepAlive: 1s, qos: " + qos,
            "checks=[mqtt, { figure: { lost: { "
                + lost
                + " } } }, { figure: { duplicates: { "
                + duplicates
                + " } } }]"));
  }

  @Test
  void withoutJitterEachWaveAdmitsOneBacklog() {
    // Thirty clients, ten at a time, retry 1, 3 and 7 s after the kill.
    Scenarios.runPassing(
        scenario(
            "handshakeTime: 1ms, backlog: 9",
            "duration=15s",
            "workload={ clients: 29, rate: 2/s, timeout: 30s }",
            "network.latency=1ms",
            "faults=[{ at: 5s, for: 100ms, kill: { target: b1 } }]",
            "measure.from=4s",
            "checks=[{ figure: { longestReconnect: { atLeast: 7s, atMost: 7.1s } } }, { figure: { connectAttempts: { atLeast: 60, atMost: 60 } } }]"));
  }

  @Test
  void theBacklogOfADeviceWithASlowDiskDrainsInTheRecovery() {
    Scenarios.runPassing(
        scenario(
            "maxInflight: 1, keepAlive: 2s, connectTimeout: 2s, reconnectBackoff: 100ms",
            "faults=[]",
            "disk.sync=400ms",
            "workload.clients=1"));
  }

  @Test
  void everySettingChangesTheRun() {
    String config = "keepAlive: 500ms, handshakeTime: 50ms";
    long baseline = Scenarios.runPassing(scenario(config)).fingerprint();
    List<String> changes =
        List.of(
            "qos=2",
            "subscriptionQos=0",
            "cleanSession=true",
            "maxInflight=1",
            "keepAlive=1s",
            "connectTimeout=400ms",
            "reconnectBackoff=500ms",
            "jitter=50%",
            "handshakeTime=0s",
            "backlog=0",
            "publishQueue=0",
            "mosquitto.persistence=false");

    assertThat(changes)
        .hasSameSizeAs(MqttConfig.class.getRecordComponents())
        .allSatisfy(change ->
            assertThat(
                    Scenarios.runPassing(scenario(config, "system.config." + change)).fingerprint())
                .isNotEqualTo(baseline));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "qos: 0, maxInflight: 3 | maxInflight",
        "qos: 0, subscriptionQos: 1 | subscriptionQos",
        "backlog: 3 | backlog",
        "qos: 0, max_queued_messages: 5 | mosquitto.max_queued_messages",
        "autosave_interval: 5 | mosquitto.autosave_interval",
        "cleanSession: true, persistence: true | mosquitto.persistence"
      })
  void inactiveSettingsAreReported(String config, String setting) {
    Scenario scenario = scenario(config, "faults=[]");

    assertThat(Scenarios.inactiveSettings(scenario))
        .singleElement()
        .asString()
        .startsWith(setting + " has no effect");
  }

  @Test
  void aNetworkWithoutTcpAndASlowBacklogAreReported() {
    PreparedRun run =
        scenario("handshakeTime: 10s", "network.tcp=false").prepare(Scenarios.PROTOCOLS);

    assertThat(run.deployment().misfits(run.settings()))
        .map(ConfigProblem::setting)
        .containsExactly("network.tcp", "connectTimeout");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          qos: ^3                   | or 2 (exactly once), got 3
          subscriptionQos: ^7       | or 2 (exactly once), got 7
          maxInflight: ^65536       | 1 to 65535
          keepAlive: ^0s            | 100ms to 65535s
          reconnectBackoff: ^0s..1s | at least 1ms
          """)
  void badInputIsRefusedAtTheCaret(String config, String message) {
    assertThatThrownBy(() -> scenario(config.replace("^", "")))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith("test:3:" + (13 + config.indexOf('^')) + ":")
        .hasMessageContaining(message)
        .hasMessageNotContaining("\n");
  }

  @Test
  void aSecondBrokerIsRefusedAtItsCount() {
    assertThatThrownBy(() -> scenario("qos: 1", "system.nodes={ brokers: 2 }"))
        .hasMessageEndingWith("system.nodes.brokers: expected 1, got 2");
  }

  @ParameterizedTest
  @CsvSource({"true, atLeast: 1", "false, atMost: 0"})
  void aCleanSessionDiscardsUnacknowledgedMessages(boolean clean, String bound) {
    Scenarios.runPassing(
        scenario(
            "keepAlive: 1s, cleanSession: " + clean,
            "checks=[{ figure: { unacknowledged: { " + bound + " } } }]"));
  }

  @Test
  void theQueueOfAnAbsentSubscriberGrowsAtTheRateOfPublication() {
    Scenarios.runPassing(
        scenario(
            "qos: 1",
            "faults=[{ at: 2s, for: 5s, kill: { target: s1 } }]",
            "checks=[{ figure: { longestQueue: { atLeast: 170, atMost: 240 } } }]"));
  }

  @Test
  void messagesBeforeTheFirstSubscriptionLowerTheShareDelivered() {
    Scenarios.runPassing(
        scenario(
            "qos: 1",
            "faults=[{ at: 0s, for: 4s, crash: { target: s1 } }]",
            "checks=[{ figure: { deliveredShare: { atLeast: 40%, atMost: 60% } } }]"));
  }
}
