package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Semantics 6 keeps state for each pair of pods, and 7 only for open attempts and duplicates. The
 * scenario avoids their other differences, so the runs must be the same.
 */
class SparseCallerStateTest {
  private static final String SCENARIO =
      """
      duration: 20s
      recovery: false
      network: { duplicate: 10%, loss: 1% }
      system:
        protocol: services
        nodes: 3
        config:
          services:
            api: { replicas: 3, endpoints: { get: { calls: [store] } } }
            store: { replicas: 5, endpoints: { get: { wait: { exponential: { mean: 100ms } } } } }
      workload: { clients: 2, rate: 40/s, timeout: 2s }
      faults:
        - { at: 2s, rollout: { target: store, crashAfter: 5s } }
        - { at: 4s, for: 3s, pause: { target: { random: 1, of: store } } }
        - { at: 8s, for: 4s, errors: { target: { random: 1, of: store }, share: 80% } }
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ timeout: 1s }",
        "{ timeout: 1s, keepAlive: true }",
        "{ timeout: 1s, http2: true, policy: round-robin }",
        "{ policy: least-requests, attemptTimeout: 200ms, retries: { attempts: 3 } }",
        "{ policy: peak-ewma, hedging: { after: 50ms } }",
        "{ policy: sticky, attemptTimeout: 200ms, retries: { attempts: 3 } }",
        "{ mesh: true, outlierDetection: { consecutive5xxErrors: 2, maxEjectionPercent: 50 } }"
      })
  void theRunIsTheSameAsWithStateForEachPair(String edge) {
    RunResult sparse = run(7, edge);
    RunResult perPair = run(6, edge);

    assertThat(sparse.fingerprint()).isEqualTo(perPair.fingerprint());
    assertThat(sparse.readings().callGraph().orElseThrow().edges())
        .isEqualTo(perPair.readings().callGraph().orElseThrow().edges());
  }

  @Test
  void aRestartedProcessHandlesACopyOfWhatItsPredecessorHasHandled() {
    String[] copiesOutliveRestart = {
      "network={ latency: 1ms..2s, duplicate: 50% }",
      "faults=[{ at: 5s, for: 0s, kill: { target: store } }]"
    };

    assertThat(run(7, "{ timeout: 5s }", copiesOutliveRestart).fingerprint())
        .isEqualTo(run(6, "{ timeout: 5s }", copiesOutliveRestart).fingerprint());
  }

  private static RunResult run(int semantics, String edge, String... more) {
    Stream<String> settings = Stream.of("semantics=" + semantics, ".api.edges.store=" + edge);
    return ObservedRun.of(SCENARIO, Stream.concat(settings, Stream.of(more)).toArray(String[]::new))
        .result();
  }
}
