package dev.faultline.protocols.primarybackup.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An acknowledged write that an older hint overwrites is lost. */
class OverwrittenWritesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          put    | 6s     | put: { key: k, value: new }                  | 1
          put    | 6s     | append: { key: k, value: new }               | 1
          put    | 6s     | cas: { key: k, expected: first, value: new } | 1
          put    | 6s     | cas: { key: k, expected: other, value: new } | 0
          put    | 6s     | put: { key: other, value: new }              | 0
          put    | 2010ms | put: { key: k, value: concurrent }           | 0
          put    | 9s     | put: { key: k, value: later }                | 0
          append | 6s     | put: { key: k, value: new }                  | 0
          """)
  void onlyAChangeThatWasIssuedAfterTheHintAndThenReplacedByItCounts(
      String hinted, String at, String write, long lost) {
    // The write of c2 becomes a hint, which reaches the primary after 7 s.
    String scenario =
        """
        duration: 10s
        system: { protocol: primary-backup, nodes: 3, config: { whenUnreachable: diverge } }
        network: { regions: { eu: [n1, n2, m1, m2, c1], us: [n3, m3, c2] } }
        workload: { service: kv, clients: 2, timeout: 3s }
        operations:
          - { at: 500ms, client: c1, put: { key: k, value: first } }
          - { at: 2s, client: c2, %s: { key: k, value: hinted } }
          - { at: %s, client: c1, %s }
        faults: [{ at: 1s, for: 6s, partition: [eu, us] }]
        """
            .formatted(hinted, at, write);
    RunResult result = Scenarios.run(Scenarios.parse(scenario));

    assertThat(result.readings().symptoms().writesLost().orElseThrow().total()).isEqualTo(lost);
  }
}
