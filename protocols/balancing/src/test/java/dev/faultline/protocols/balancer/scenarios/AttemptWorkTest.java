package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.simulation.RunResult;
import org.junit.jupiter.api.Test;

class AttemptWorkTest {
  private static final String TAIL = "{ exponential: { mean: 10ms } }";

  private static double p99Millis(String work, String attemptWork) {
    RunResult result =
        run(
            "calm",
            "duration=10s",
            "network.latency=1us",
            "workload.rate=1000/s",
            "workload.work=" + work,
            "system.config={ workers: 100, attemptWork: %s, balancers: { hedging: { after: 20ms } } }"
                .formatted(attemptWork));
    return result.traffic().latencies().percentile(99) / 1e6;
  }

  /** Without a gain, p99 is 10 ln 100. With it, the tail beyond 20ms falls twice as fast. */
  @Test
  void hedgingCutsOnlyTheTailThatBelongsToTheAttempt() {
    assertThat(p99Millis(TAIL, "0s")).isCloseTo(46.1, within(2.5));
    assertThat(p99Millis("0s", TAIL)).isCloseTo(20 + (46.1 - 20) / 2, within(2.5));
  }
}
