package dev.faultline.family.services.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.comparison.WorkloadDifferenceFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which settings make a comparison of two architectures unfair. */
class ServicesWorkTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String SERVICES =
      "system: { protocol: services, config: { services: { api: { endpoints: { get: { cpu: 2ms } } } } } }";

  private static List<String> differences(String setting) {
    ScenarioLoader loader = new ScenarioLoader(PROTOCOLS);
    return WorkloadDifferenceFinder.between(
        loader.parse(SERVICES, "one", List.of()),
        loader.parse(SERVICES, "other", List.of("system.config.services." + setting)),
        PROTOCOLS);
  }

  @Test
  void serviceTimesAreWorkAndCapacityIsNot() {
    assertThat(differences("api.endpoints.get.cpu=1ms"))
        .containsExactly("services.api.endpoints.get.cpu");
    assertThat(differences("api.replicas=3")).isEmpty();
    assertThat(differences("cache={}")).isEmpty();
  }
}
