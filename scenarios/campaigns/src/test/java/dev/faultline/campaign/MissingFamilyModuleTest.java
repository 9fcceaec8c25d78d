package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.shrink.FamilyShrinker;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This module's class path is that of a user who has {@code protocols} but no family's module. */
class MissingFamilyModuleTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String SERVICES =
      "system: { protocol: services, config: { services: { api: { endpoints: { get: { cpu: 2ms } } } } } }\n";
  private static final String NEEDS =
      " needs the artifact dev.faultline:scenarios-services on the class path";

  @Test
  void aScenarioOfServicesLoads() {
    assertThat(load(SERVICES).system().protocol()).isEqualTo("services");
  }

  @Test
  void generatingNamesTheMissingArtifact() {
    Scenario base = load(SERVICES);

    assertThatThrownBy(() -> new Swarm(PROTOCOLS).scenario(base, 1))
        .isInstanceOf(ScenarioException.class)
        .hasMessage("shop: a campaign of services" + NEEDS);
  }

  @Test
  void shrinkingNamesTheMissingArtifact() {
    Scenario failing = load(SERVICES);

    assertThatThrownBy(() -> FamilyShrinker.of(failing, PROTOCOLS)).hasMessageEndingWith(NEEDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeToPage", "falsePages"})
  void aGateOfTheFamilyNamesTheMissingArtifact(String gate) {
    assertThatThrownBy(() -> load(SERVICES + "checks: [services, { " + gate + ": '< 1' }]\n"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageEndingWith("the gate " + gate + NEEDS);
  }

  private static Scenario load(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "shop", List.of());
  }
}
