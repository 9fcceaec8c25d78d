package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDiagnostics;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users are told about their settings, and defaults that follow other settings. */
@Tag("system")
class SettingWarningsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  static Scenario load(String name, String... overrides) {
    Path file =
        Path.of(System.getProperty("faultline.root", "."), "scenarios/library", name + ".yaml");
    return new ScenarioLoader(PROTOCOLS).load(file, List.of(overrides));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          two-phase-commit/calm | config.replicas=3 | replicas has no effect: it needs coordinator: raft or multi-paxos
          counter/calm | config.fanOut=3 | fanOut has no effect: it needs kind: g-counter or pn-counter
          counter/g-counter | config.log=multi-paxos | log has no effect: it needs kind: replicated
          counter/calm | flaw=N21 | flaw N21 has no effect: it needs kind: single
          primary-backup/synchronous | flaw=A01 | flaw A01 has no effect: it needs mode: asynchronous
          primary-backup/synchronous | config.phi.threshold=4 | phi.threshold has no effect: it needs detector: phi
          raft/calm | flaw=R28 | flaw R28 has no effect: it needs reads: lease
          kafka/calm | config.aborts=10% | aborts has no effect: it needs producer.transactional.id
          kafka/calm | flaw=A09 | flaw A09 has no effect: it needs producer.transactional.id or a group with exactlyOnce
          """)
  void aWarningNamesWhatIsNeeded(String name, String override, String warning) {
    assertThat(Scenarios.settingWarnings(load(name, "system." + override)))
        .containsExactly(warning);
  }

  @Test
  void aSettingMayTakeEffectAfterAnUpgrade() {
    assertThat(
            Scenarios.settingWarnings(
                load(
                    "raft/calm",
                    "system.config.snapshotChunk=2",
                    "system.upgrade.snapshotEvery=9",
                    "faults=[{ at: 1s, for: 1s, upgrade: { target: n1 } }]")))
        .isEmpty();
  }

  @Test
  void theLibraryGetsNone() throws IOException {
    // No setting removes these differences from Mosquitto.
    List<String> inherent = List.of("mqtt/open-files", "mqtt/qos2-latency");
    assertThat(
            LibraryTest.scenarios().stream()
                .map(LibraryTest::load)
                .flatMap(each ->
                    Scenarios.settingDiagnostics(each).stream()
                        .filter(warning -> !inherent.contains(warning.id()))
                        .map(warning -> each.name() + ": " + warning)))
        .isEmpty();
  }

  @Test
  void whatTheProgramWroteOrDrewGetsNone() {
    Scenario scenario = load("counter/calm");
    String effective = new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty());

    assertThat(effective).contains("fanOut");
    assertThat(
            Scenarios.settingWarnings(
                new ScenarioLoader(PROTOCOLS).parse(effective, "all", List.of())))
        .isEmpty();
    assertThat(
            Scenarios.settingWarnings(
                new ScenarioLoader(PROTOCOLS)
                    .parse(effective, "all", List.of("system.config.fanOut=2"))))
        .hasSize(1);
    for (int seed = 1; seed <= 10; seed++) {
      Scenario drawn = new Swarm(PROTOCOLS).draw(scenario, seed);
      assertThat(
              SettingDiagnostics.of(drawn, drawn.prepare(PROTOCOLS), PROTOCOLS).stream()
                  .map(Diagnostic::sentence)
                  .toList())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "primary-backup/asynchronous, lease, 4s",
    "primary-backup/calm, silence, 5s",
    "lock/calm, lease, 4s",
    "discovery/calm, lease, 4s",
    "controller/calm, lease, 4s",
    "coordination/calm, lease, 4s",
    "three-phase-commit/calm, silence, 5s"
  })
  void aDefaultFollowsTheHeartbeatAndAStatedValueDoesNot(
      String name, String setting, String value) {
    String path = "system.config." + setting;
    String slow = "system.config.heartbeat=1s";

    assertThat(load(name, slow).system()).isEqualTo(load(name, slow, path + "=" + value).system());
    assertThatThrownBy(() -> load(name, slow, path + "=400ms")).hasMessageContaining("400ms");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ rate: 50/s }",
        "{ clients: 4 }",
        "{ arrivals: { curve: [{ at: 0s, rate: 0/s }, { at: 20s, rate: 200/s }] } }",
        "{ rate: 50/s, keys: { count: 1000, distribution: hot } }",
        "{ rate: 50/s, keys: { count: 50, distribution: zipf } }"
      })
  void aDefaultOpeningThatRunsOutIsReported(String load) {
    String text = "{ duration: 10s, system: { protocol: saga, nodes: 5 }, workload: " + load + " }";
    ScenarioLoader loader = new ScenarioLoader(PROTOCOLS);
    List<String> few = load.contains("keys") ? List.of() : List.of("workload.keys.count=4");

    assertThat(Scenarios.settingWarnings(loader.parse(text, "shop", few)))
        .singleElement()
        .asString()
        .startsWith(
            "initialBalance: the default initial balance of 100 runs out, and 'charge' refuses");
    assertThat(
            Scenarios.settingWarnings(
                loader.parse(text, "shop", List.of("system.config.opening=100"))))
        .isEmpty();
    assertThat(
            Scenarios.settingWarnings(
                loader.parse(text, "shop", List.of("workload.keys={ count: 10000 }"))))
        .isEmpty();
  }
}
