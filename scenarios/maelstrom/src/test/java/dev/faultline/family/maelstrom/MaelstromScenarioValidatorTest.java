package dev.faultline.family.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.maelstrom.process.LaunchSpec;
import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessLauncher;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.maelstrom.system.MaelstromProtocol;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.SettingDiagnostics;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaelstromScenarioValidatorTest {
  private final FakeCluster cluster = new FakeCluster(node -> {});

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
              system.config.command=[]                           | expected the program of a node
              system.config.directory=missing-folder             | there is no folder
              system.config.processors=0                         | must be from 1 to 64
              network.checksums=false                            | always dropped
          system.config.bin=a                                | under 'command'
              faults=[{ at: 1s, crash: { target: n3 } }]         | n0 to n2
              faults=[{ at: 1s, crash: { target: lin-kv } }]     | lin-kv is a service
          """)
  void refusesWhatCannotRun(String override, String message) {
    assertThatThrownBy(() -> cluster.load("", override))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @Test
  void showsWhyTheLauncherRefusesACommand() {
    ProcessLauncher refusing =
        new ProcessLauncher() {
          @Override
          public void check(LaunchSpec spec) {
            throw new IllegalArgumentException("there is no program");
          }

          @Override
          public NodeProcess launch(LaunchSpec spec) {
            throw new AssertionError("a refused program must not start");
          }
        };
    ScenarioLoader loader =
        new ScenarioLoader(Protocols.of(List.of(new MaelstromProtocol(refusing))));

    assertThatThrownBy(() ->
            loader.parse(
                "system: { protocol: maelstrom, config: { command: python3 a.py } }",
                "test",
                List.of()))
        .hasMessageContainingAll(
            "test:1:", "there is no program; write a command with arguments as a list");
  }

  @Test
  void aWrittenScenarioKeepsTheFolderOfTheOriginal(@TempDir Path folder) throws IOException {
    ScenarioLoader loader = new ScenarioLoader(cluster.protocols());
    Path original =
        Files.writeString(
            folder.resolve("a.yaml"),
            "system: { protocol: maelstrom, config: { command: ./node } }");
    String written =
        new ScenarioWriter(cluster.protocols()).printBriefly(loader.load(original, List.of()));
    Path copy =
        Files.writeString(
            Files.createDirectory(folder.resolve("results")).resolve("b.yaml"), written);

    assertThat(((MaelstromConfig) loader.load(copy, List.of()).system().config()).directory())
        .isEqualTo(folder);
  }

  @Test
  void aSettingOfAnotherWorkloadIsInactive() {
    Scenario scenario = cluster.load("workload: { service: echo }", "system.config.topology=line");

    assertThat(
            SettingDiagnostics.of(
                    scenario, scenario.prepare(cluster.protocols()), cluster.protocols())
                .stream()
                .map(Diagnostic::sentence)
                .toList())
        .singleElement()
        .asString()
        .contains("topology");
  }
}
