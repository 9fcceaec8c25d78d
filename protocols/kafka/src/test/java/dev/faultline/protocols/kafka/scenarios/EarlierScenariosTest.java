package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.kafka.fixtures.Fixtures;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.testkit.scenario.Scenarios;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios that were valid before TCP was required and roles were combined still run. */
class EarlierScenariosTest {
  private static final String COMBINED = BROKER + "process.roles=[broker, controller]";
  private static final String KILL_K1 = "faults=[{at: 6s, for: 1s, kill: {target: k1}}]";

  @ParameterizedTest
  @ValueSource(
      strings = {
        KILL_K1,
        "faults=[{at: 6s, for: 1s, partition: [[b1], [b2, b3, controllers]]}]",
        "network.zones={east: [b1, k1], west: [b2, k2], north: [b3, k3]}",
        "system.nodes.controllers=5"
      })
  void controllersStaySeparateIfTheScenarioNeedsThat(String override) {
    Scenario scenario = cluster(COMBINED, "duration=8s", override);
    assertThat(scenario.system().nodes()).contains(Fixtures.K1);
    assertThat(warnings(scenario)).anyMatch(each -> each.contains("separate nodes"));
    Scenarios.runPassing(scenario);
  }

  @Test
  void aStoredRunKeepsItsSeparateControllers() {
    Scenario shrunk = cluster(COMBINED, KILL_K1).edited(draft -> draft.faults = List.of());
    assertThat(new ScenarioValidator(Scenarios.PROTOCOLS).problem(shrunk)).isEmpty();
    String stored =
        Settings.print(shrunk) + "found: { check: liveness, version: test, witness: [any] }\n";
    assertThat(Scenarios.parse(stored).system().nodes()).contains(Fixtures.K1);
  }

  @Test
  void anErrorIsNotHiddenByTheNameOfAController() {
    assertThatThrownBy(() -> cluster(COMBINED, "faults=[{at: 1s, kill: {target: [k1, b9]}}]"))
        .hasMessageContaining("got 'b9'");
  }

  @Test
  void moreCombinedNodesThanBrokersGiveAWarning() {
    assertThat(warnings(cluster(COMBINED, "system.config.combinedNodes=7")))
        .anyMatch(each -> each.startsWith("combinedNodes: it exceeds"));
    assertThat(warnings(cluster(COMBINED))).isEmpty();
  }

  @Test
  void settingsThatAssumeNoTcpGiveWarnings(@TempDir Path path) {
    SettingsFolder folder = new SettingsFolder(path);
    assertThat(folder.load("", "network.tcp=false").network().tcp()).isPresent();
    assertThat(folder.remarks()).contains("warning: network.tcp: false has no effect");
    String drop = "faults=[{at: 6s, drop: {from: b1, to: b2}}]";
    folder.load("", drop);
    assertThat(folder.remarks()).contains("retransmits a dropped message");
    folder.load("", drop, "network.tcp=true");
    assertThat(folder.remarks()).isEmpty();
  }

  private static List<String> warnings(Scenario scenario) {
    PreparedRun run = scenario.prepare(Scenarios.PROTOCOLS);
    return run.deployment().misfits(run.settings()).stream().map(ConfigProblem::sentence).toList();
  }
}
