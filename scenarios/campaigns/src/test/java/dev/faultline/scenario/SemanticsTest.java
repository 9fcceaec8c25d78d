package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.OlderFailures;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.Semantics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SemanticsTest {
  private static final String PLAIN = "system: { protocol: raft }\n";
  private static final String RECORDED =
      "recorded: { version: 0.1.0, fingerprint: 00000000000000ff }\n";
  private static final String FOUND = "found: { check: progress, version: 0.1.0, witness: [x] }\n";

  private final Protocols protocols = Protocols.installed();

  private Scenario read(String text) {
    return new ScenarioLoader(protocols).parse(text, "test.yaml", List.of());
  }

  @Test
  void aScenarioThatStatesNoneHasTheCurrentSemantics() {
    assertThat(read(PLAIN).semantics()).isEqualTo(Semantics.CURRENT);
    assertThat(new ScenarioWriter(protocols).printBriefly(read(PLAIN))).doesNotContain("semantics");
  }

  @ParameterizedTest
  @ValueSource(strings = {RECORDED, FOUND})
  void aStoredRunThatStatesNoneIsOfTheFirstRelease(String mark) {
    assertThat(read(PLAIN + mark).semantics()).isEqualTo(Semantics.V1);
  }

  @ParameterizedTest
  @ValueSource(strings = {RECORDED, FOUND})
  void bothPrintedFormsReadBackWithTheirSemantics(String mark) {
    ScenarioWriter writer = new ScenarioWriter(protocols);
    for (Semantics version : Semantics.values()) {
      Scenario scenario = read(PLAIN + mark + "semantics: " + version.number());

      assertThat(read(writer.print(scenario, Optional.empty())).semantics()).isEqualTo(version);
      assertThat(read(writer.printBriefly(scenario)).semantics()).isEqualTo(version);
    }
  }

  @Test
  void aHangThatTheFirstReleaseStoredKeepsItsSemantics(@TempDir Path folder) throws IOException {
    String printed = new ScenarioWriter(protocols).print(read(PLAIN), Optional.empty());
    String stored = printed.replace("semantics: 9\n", "");

    assertThat(load(folder.resolve("scenario.yaml"), stored)).isEqualTo(Semantics.V1);
    assertThat(load(folder.resolve("scenario.yaml"), printed)).isEqualTo(Semantics.CURRENT);
    assertThat(load(folder.resolve("scenario.yaml"), PLAIN)).isEqualTo(Semantics.CURRENT);
    assertThat(load(folder.resolve("mine.yaml"), stored)).isEqualTo(Semantics.CURRENT);
  }

  private Semantics load(Path file, String text) throws IOException {
    return new ScenarioLoader(protocols).load(Files.writeString(file, text), List.of()).semantics();
  }

  @Test
  void anUnknownNumberIsRefused() {
    assertThatThrownBy(() -> read(PLAIN + "semantics: 10"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("expected a whole number from 1 to 9");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          7 | protocol: balancer | network.tcp=false
          3 | protocol: balancer, config: { health: { check: {} } } | network.tcp=false & system.config.health.check.fixedRate=true
          3 | protocol: balancer, config: { health: { check: true } } | network.tcp=false & system.config.health.check.fixedRate=true
          3 | protocol: balancer, config: { health: { check: false } } | network.tcp=false
          7 | protocol: paxos | workload.keys.count=16
          7 | protocol: saga | system.config.attemptTimeout=0s
          1 | protocol: try-confirm-cancel | workload.mix={ order: 98%, resume: 2% }
          6 | protocol: kafka | workload.timeout=1s
          5 | protocol: block-store | workload.timeout=1s
          6 | protocol: block-store | seed=1
          6 | protocol: quorum-store | workload.timeout=1s & system.config.driver=false
          5 | protocol: quorum-store | workload.timeout=1s & system.config.driver=false & system.config.class=SimpleStrategy
          6 | protocol: mqtt | system.config.publishQueue=unlimited & system.config.max_queued_messages=0
          6 | protocol: mqtt, config: { max_queued_messages: 7 } | system.config.publishQueue=unlimited
          """)
  void anOlderFileHasItsFormerDefaultsUnlessItStatesOthers(
      int version, String system, String formerDefaults) {
    String yaml = "system: { " + system + " }\nworkload: { clients: 2 }\n";
    ScenarioWriter writer = new ScenarioWriter(protocols);
    Scenario older = read(yaml + "semantics: " + version);
    Scenario stating =
        new ScenarioLoader(protocols)
            .parse(yaml, "test.yaml", List.of(formerDefaults.split(" & ", -1)));

    assertThat(writer.printWithSecrets(older)).isEqualTo(writer.printWithSecrets(stating));
    assertThat(writer.printBriefly(older)).isEqualTo(writer.printBriefly(stating));
    assertThat(ScenarioDiagnostics.of(older, protocols))
        .as("a default is no setting without effect")
        .noneMatch(CommonDiagnostics.SETTING_NO_EFFECT::matches);
  }

  @Test
  void anOlderFailureThatPassesIsRunWithItsOwnSeedAndTheNextTwenty() {
    Scenario older = read(PLAIN + FOUND + "seed: 100\nduration: 10ms\nrecovery: false");
    List<Long> seeds = new ArrayList<>();
    SeedRunner runner =
        new SeedRunner(protocols)
            .withListener((scenario, simulation) -> seeds.add(scenario.seed()));

    assertThat(OlderFailures.withFailingSeed(older, runner)).isEqualTo(older);
    assertThat(seeds).hasSameElementsAs(LongStream.rangeClosed(100, 120).boxed().toList());
  }

  @Test
  void aNewerRefusalIsOnlyAWarningForAnOlderFile() {
    String yaml =
        "system: { protocol: discovery, config: { ttl: 1ms } }\nworkload: { clients: 1 }\n";

    assertThatThrownBy(() -> read(yaml)).hasMessageContaining("ttl");
    assertThat(ScenarioDiagnostics.of(read(yaml + "semantics: 3"), protocols))
        .anyMatch(warning -> warning.sentence().contains("ttl"));
  }
}
