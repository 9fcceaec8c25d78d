package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArrivalsWarningTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "duration=2s | the last arrival is at 3s, and 'duration' is 2s: 2 of 3 are left out",
        "duration=7s | most of the run has no load",
        "duration=6s |",
        "workload.rate=5/s |"
      })
  void listedArrivalsThatDoNotFitTheRunAreToldOf(String override, @Nullable String warning) {
    Protocols protocols = Protocols.installed();
    Scenario scenario =
        new ScenarioLoader(protocols)
            .parse(
                """
                system: { protocol: balancer }
                duration: 1m
                workload: { arrivals: { times: [1s, 2s, 3s] } }
                """,
                "listed",
                List.of(override));

    assertThat(
            ScenarioDiagnostics.of(scenario, protocols).stream().map(Diagnostic::sentence).toList())
        .hasSize(warning == null ? 0 : 1)
        .allSatisfy(line -> assertThat(line).contains(warning));
  }

  @ParameterizedTest
  @CsvSource({"rate, 5/s", "arrivals, { times: [9s] }", "think, 1s"})
  void settingsOfTheGeneratorBesideListedOperationsCauseAWarning(String key, String value) {
    String setting = "workload." + key + "=" + value;
    String listed = "operations=[{ at: 1s, client: c1, request: { work: 1ms } }]";

    assertThat(warnings(setting, listed))
        .singleElement()
        .asString()
        .startsWith("workload." + key + " does not change listed");
    assertThat(warnings(setting)).isEmpty();
    assertThat(warnings(listed)).isEmpty();
  }

  private static List<String> warnings(String... overrides) {
    Protocols protocols = Protocols.installed();
    return ScenarioDiagnostics.of(
            new ScenarioLoader(protocols)
                .parse(
                    "{ system: { protocol: balancer }, duration: 10s }",
                    "listed",
                    List.of(overrides)),
            protocols)
        .stream()
        .map(Diagnostic::sentence)
        .toList();
  }
}
