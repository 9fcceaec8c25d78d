package dev.faultline.campaign.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDifference;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A failure says in which settings it differs from the user's scenario, and why. */
class ChangedSettingsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String BATCH = "system.config.entriesPerAppend=";
  private static final Scenario WRITTEN = load(BATCH + 7);

  private static Scenario load(String... overrides) {
    return new ScenarioLoader(PROTOCOLS)
        .parse("system: { protocol: raft, nodes: 3 }", "case", List.of(overrides));
  }

  @Test
  void aDrawnValueIsNamedWithTheWayToKeepTheStatedOne() {
    ChangedSettings changed = ChangedSettings.of(WRITTEN, load(BATCH + 2), PROTOCOLS);

    assertThat(changed.lines())
        .containsExactly(
            "entriesPerAppend: 2; your scenario states 7",
            "drawn by the campaign; to keep your values, set fuzz: { keep: [system] }");
    assertThat(changed.mark()).isEqualTo(" (with drawn settings)");
  }

  @Test
  void aValueThatShrinkingRestoredIsNotNamed() {
    ChangedSettings changed = ChangedSettings.of(WRITTEN, load(BATCH + 2), WRITTEN, PROTOCOLS);

    assertThat(changed.lines()).isEmpty();
    assertThat(changed.mark()).isEmpty();
  }

  @Test
  void aValueThatOnlyShrinkingChangedIsNotBlamedOnTheCampaign() {
    ChangedSettings changed = ChangedSettings.of(WRITTEN, WRITTEN, load(BATCH + 2), PROTOCOLS);

    assertThat(changed.lines())
        .containsExactly(
            "entriesPerAppend: 2; your scenario states 7",
            "changed by shrinking; the run as found had your value");
    assertThat(changed.mark()).isEmpty();
  }

  @Test
  void aDrawnValueThatShrinkingChangedAgainIsNamedWithBothValues() {
    ChangedSettings changed =
        ChangedSettings.of(WRITTEN, load(BATCH + 2), load(BATCH + 5), PROTOCOLS);

    assertThat(changed.lines())
        .containsExactly(
            "entriesPerAppend: 2; your scenario states 7",
            "drawn by the campaign; to keep your values, set fuzz: { keep: [system] }",
            "entriesPerAppend: 5; your scenario states 7",
            "changed by shrinking; the minimal scenario has this value");
    assertThat(changed.mark()).isEqualTo(" (with drawn settings)");
  }

  @Test
  void defaultsOfABuiltInProtocolAndRatesAreNotNamed() {
    Scenario drawn = load(BATCH + 2, "network.loss=5%", "network.fifo=true");

    assertThat(ChangedSettings.of(load("network.loss=1%"), drawn, PROTOCOLS).lines()).isEmpty();
  }

  @Test
  void aDefaultThatTheScenarioStatesIsNamed() {
    assertThat(ChangedSettings.of(load(BATCH + 64), load(BATCH + 2), PROTOCOLS).lines())
        .contains("entriesPerAppend: 2; your scenario states 64");
  }

  @Test
  void aStatedPropertyOfTheDisksIsNamed() {
    assertThat(ChangedSettings.of(load("disk.holes=true"), load(), PROTOCOLS).lines())
        .containsExactly(
            "disk.holes: false; your scenario states true",
            "drawn by the campaign; to keep your values, set fuzz: { keep: [disk] }");
  }

  @Test
  void keepingIsNotAdvisedIfFuzzStatesAValueOfOneOfTheSections() {
    Scenario written = load(BATCH + 7, "network.fifo=true", "fuzz.loss=1%");

    assertThat(ChangedSettings.of(written, load(BATCH + 2), PROTOCOLS).lines())
        .endsWith("drawn by the campaign; to keep your values, state them in the section fuzz");
  }

  @Test
  void settingsBeyondTheEighthAreCounted() {
    SettingDifference setting = new SettingDifference(Kept.SYSTEM, "size", "2", "7", true);
    List<SettingDifference> nine = Collections.nCopies(9, setting);

    assertThat(new ChangedSettings(nine, List.of(), FuzzSection.USUAL).lines())
        .hasSize(10)
        .element(8)
        .isEqualTo("and 1 more");
  }

  @Test
  void aStatedGuaranteeOfTheNetworkIsNamedAndKeptSectionsStayKept() {
    Scenario written = load("network.fifo=true", "fuzz.keep=[clocks]");

    assertThat(ChangedSettings.of(written, load(), PROTOCOLS).lines())
        .containsExactly(
            "network.fifo: false; your scenario states true",
            "drawn by the campaign; to keep your values, set fuzz: { keep: [network, clocks] }");
  }
}
