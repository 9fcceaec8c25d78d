package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The loss of a zone stops three of nine servers, but only one replica of each shard or range. */
class StoreDomainLossWarningsTest {
  private static final String YAML =
      """
      duration: 10s
      system: { protocol: %s, nodes: 9, config: { %s } }
      network: { zones: [a, b, c] }
      workload: { clients: 1, rate: 10/s }
      faults: [{ at: 5s, crash: { target: %s } }]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sharded-store | shards: 18                                      | a                        | false
          sharded-store | shards: 18                                      | { random: 1, of: zones } | false
          sharded-store | shards: 18                                      | [a, b]                   | true
          sharded-store | shards: 18                                      | [d1, d2]                 | true
          sharded-store | shards: 18                                      | { random: 2 }            | true
          sharded-store | schedule: [{ at: 1s, move: k1, to: [n1,n4,n7] }] | a                       | true
          quorum-store  | readConsistency: QUORUM                         | a                        | false
          quorum-store  | readConsistency: QUORUM                         | [a, n2]                  | true
          quorum-store  | readConsistency: ALL                            | a                        | true
          quorum-store  | readConsistency: QUORUM, class: SimpleStrategy  | a                        | true
          """)
  void onlyALossThatCanCostAQuorumHasAWarning(
      String protocol, String config, String target, boolean warns) {
    assertThat(
            ScenarioDiagnostics.of(
                    Scenarios.parse(YAML.formatted(protocol, config, target)), Scenarios.PROTOCOLS)
                .stream()
                .map(Diagnostic::sentence)
                .toList()
                .stream()
                .anyMatch(warning -> warning.startsWith("the faults can stop")))
        .isEqualTo(warns);
  }
}
