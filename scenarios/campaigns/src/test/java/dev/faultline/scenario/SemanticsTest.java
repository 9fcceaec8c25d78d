package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Semantics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
  @ValueSource(strings = {"", RECORDED, FOUND})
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
    String stored = printed.replace("semantics: 8\n", "");

    assertThat(load(folder.resolve("scenario.yaml"), stored)).isEqualTo(Semantics.V1);
    assertThat(load(folder.resolve("scenario.yaml"), printed)).isEqualTo(Semantics.CURRENT);
    assertThat(load(folder.resolve("scenario.yaml"), PLAIN)).isEqualTo(Semantics.CURRENT);
    assertThat(load(folder.resolve("mine.yaml"), stored)).isEqualTo(Semantics.CURRENT);
  }

  private Semantics load(Path file, String text) throws IOException {
    return new ScenarioLoader(protocols).load(Files.writeString(file, text), List.of()).semantics();
  }

  @Test
  void editsOfScenarioAndSettingsKeepThem() {
    Scenario edited = read(PLAIN + RECORDED).edited(draft -> draft.recorded = Optional.empty());
    RunSettings settings = edited.withSeed(7).prepare(protocols).settings();

    assertThat(settings.withFaults(List.of(), List.of()).with(Retention.SUMMARY).semantics())
        .isEqualTo(Semantics.V1);
  }

  @Test
  void anUnknownNumberIsRefused() {
    assertThatThrownBy(() -> read(PLAIN + "semantics: 9"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("expected a whole number from 1 to 8");
  }
}
