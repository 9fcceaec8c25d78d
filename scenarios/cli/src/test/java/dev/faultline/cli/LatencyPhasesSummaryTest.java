package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The summary shows the phases of the fault that raised the latency most. */
class LatencyPhasesSummaryTest {
  @TempDir private Path folder;

  @Test
  void aLongSlowdownDoesNotHideAHigherRiseThatItDoesNotOverlap() {
    String scenario =
        """
        duration: 12s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 50 } }
        workload: { clients: 2, rate: 50/s, arrivals: constant, open: unlimited, work: 10ms }
        faults:
          - { at: 2s, for: 5s, slow: { target: s1, factor: 5x } }
          - { at: 9s, for: 1s, slow: { target: s1, factor: 7x } }
        """;

    assertThat(Shell.in(folder).runText(scenario, List.of()).out())
        .containsPattern("phases .* 72 ms during, 12 ms after the fault at 9 s");
  }
}
