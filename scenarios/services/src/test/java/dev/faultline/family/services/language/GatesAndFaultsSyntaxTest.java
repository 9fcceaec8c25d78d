package dev.faultline.family.services.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The gates and faults of a system of services in the scenario language. */
class GatesAndFaultsSyntaxTest {
  private static final Protocols INSTALLED = Protocols.installed();
  private static final String MONITORING = "    monitoring: { slo: 99.9% }\n";
  private static final String SYSTEM =
      """
      system:
        protocol: services
        nodes: 3
        config:
          services:
            api: { replicas: 2, endpoints: { order: { calls: [db] } } }
            db: { replicas: 1 }
      """
          + MONITORING;

  /** Returns a scenario with the gate on its first line. */
  private static String withGate(String gate) {
    return "checks: [{ "
        + gate
        + " }]\nfaults: [{ id: deploy, at: 1s, rollout: { target: api } }]\n"
        + SYSTEM;
  }

  /** Returns a scenario with the fault on its first line. */
  private static String withFault(String fault) {
    return "faults: [{ at: 1s, for: 5s, " + fault + " }]\n" + SYSTEM;
  }

  private static Scenario read(String text) {
    return new ScenarioLoader(INSTALLED).parse(text, "shop", List.of());
  }

  private static void assertWrittenBack(String text, String entry) {
    Scenario scenario = read(text);
    ScenarioWriter writer = new ScenarioWriter(INSTALLED);

    assertThat(read(writer.print(scenario, Optional.empty()))).isEqualTo(scenario);
    assertThat(read(writer.printBriefly(scenario))).isEqualTo(scenario);
    // Equality alone would miss a key that reading drops.
    assertThat(unpunctuated(writer.print(scenario, Optional.empty())))
        .contains(unpunctuated(entry).lines().toList());
  }

  private static String unpunctuated(String yaml) {
    return yaml.replaceAll("[\"' ]", "").replaceAll("[{},]", "\n");
  }

  private static void assertRefused(String text, String complaint) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith("shop:1:")
        .hasMessageContaining(complaint)
        .hasMessageNotContaining("\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service: { name: api, availability: '>= 99.9%' }",
        "service: { name: api, p50: '< 5ms' }",
        "service: { name: db, readyPods: '>= 1' }",
        "service: { name: db, restarts: '< 1' }",
        "edge: { from: ingress, to: api, p99: '< 50ms' }",
        "edge: { from: api, to: db, attemptsPerCall: '<= 1.5' }",
        "timeToPage: '< 30s'",
        "timeToPage: { fault: deploy, within: '< 30s' }",
        "falsePages: '< 1'"
      })
  void aGateIsWrittenBackAsRead(String gate) {
    assertWrittenBack(withGate(gate), gate);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rollout: { target: api }",
        "rollout: { target: api, restart: true }",
        "rollout: { target: db, errors: 5%, slowdown: 2x, crashAfter: 3s, neverReady: true }",
        "drain: { target: h2 }",
        "errors: { target: api }",
        "errors: { target: api-2, share: 10% }",
        "errors: { target: { random: 1, of: api }, share: 50% }"
      })
  void aFaultIsWrittenBackAsRead(String fault) {
    assertWrittenBack(withFault(fault), fault);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          service: { name: apy, p99: '< 1s' }                | 'apy'
          edge: { from: web, to: db, p99: '< 1s' }           | 'web'
          edge: { from: ingress, to: db, p99: '< 1s' }       | 'db'
          edge: { from: api, to: db, restarts: '< 1' }       | restarts
          service: { name: api, p99: '< 5%' }                | a duration
          service: { name: api, p50: '< 1s', p99: '< 1s' }   | p99
          timeToPage: { fault: deplyo, within: '< 1m' }      | 'deploy'?
          """)
  void aBadGateGetsOneLineWithItsPlace(String gate, String complaint) {
    assertRefused(withGate(gate), complaint);
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeToPage: '< 1m'", "falsePages: '< 1'"})
  void aGateOnPagesNeedsMonitoring(String gate) {
    assertRefused(withGate(gate).replace(MONITORING, ""), "add system.config.monitoring");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          rollout: { target: apy }                    | 'apy'
          rollout: { target: h1 }                     | 'h1'
          drain: { target: api }                      | 'api'
          drain: { target: h4 }                       | 'h4'
          errors: { target: apy }                     | 'apy'
          errors: { target: h1 }                      | expected a service, its pods
          errors: { target: { random: 1, of: apy } }  | 'apy'
          errors: { target: api, share: 0% }          | expected more than 0%
          """)
  void aBadFaultGetsOneLineWithItsPlace(String fault, String complaint) {
    assertRefused(withFault(fault), complaint);
  }
}
