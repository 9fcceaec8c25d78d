package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.meanMillis;
import static dev.faultline.protocols.balancer.scenarios.Runs.policy;
import static dev.faultline.protocols.balancer.scenarios.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Verdict;
import dev.faultline.history.OperationSummary;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.simulation.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
class BalancedSystemTest {
  private static final String RULES_ONLY = "checks=[balancer]";

  private static List<Long> served(RunResult result) {
    return result.readings().servers().stream().map(server -> server.requests().served()).toList();
  }

  @ParameterizedTest
  @EnumSource
  void everyServerGetsItsShareAgainAfterLossAndCrashes(StandardPolicy policy) {
    for (int balancers : List.of(0, 2)) {
      RunResult result =
          run(
              "calm",
              RULES_ONLY,
              "system.nodes={ servers: 3, balancers: " + balancers + " }",
              "system.config={ reportPeriod: 50ms, decay: 500ms }",
              policy(policy.word()),
              "workload={ clients: 2, rate: 60/s, timeout: 300ms }",
              "network={ latency: 1ms..5ms, loss: 5%, duplicate: 20%, tcp: false }",
              "clocks={ drift: 5% }",
              "faults=[{ at: 1s, for: 1s, crash: { target: all } }, { at: 3s, for: 2s, crash: { target: s1 } },"
                  + " { at: 3s, for: 1s, pause: { target: s2 } }, { at: 4s, for: 1ms, crash: { target: c1 } }]",
              "measure={ from: 10s }");

      assertThat(result.verdict()).as("%s", result.checks()).isEqualTo(Verdict.PASS);
      assertThat(served(result)).hasSize(3).allMatch(count -> count > 100);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aServerOfWeightZeroGetsNothing(StandardPolicy policy) {
    RunResult result =
        run("calm", "duration=1s", policy(policy.word()), "system.config.weights={ s1: 0 }");

    assertThat(served(result)).startsWith(0L).containsOnlyOnce(0L);
  }

  @Test
  void whatFailedWasNotExecutedThoughTheNetworkCopiesEverything() {
    RunResult result =
        run(
            "calm",
            RULES_ONLY,
            "system.config.queue=0",
            "network={ latency: 1ms..30ms, duplicate: 100% }",
            "workload={ clients: 2, arrivals: { curve: [{ at: 0s, rate: 500/s }, { at: 2s, rate: 0/s }] } }");
    OperationSummary.Outcomes outcomes = result.traffic().outcomes();

    assertThat(outcomes.failed()).isPositive();
    assertThat(outcomes.unknown()).isZero();
    assertThat(served(result).stream().mapToLong(count -> count).sum()).isEqualTo(outcomes.ok());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "workers: 1 | 60",
        "speeds: { s1: 3 } | 20",
        "coldStart: 2s, coldSpeed: 20% | 100",
        "coldStart: 500ms | 60"
      })
  void workTakesAsLongAsSpeedAndWarmthSay(String config, double millis) {
    RunResult result =
        run(
            "calm",
            "system.nodes=1",
            "system.config={ " + config + " }",
            "network={ latency: 1ns }",
            "workload={ clients: 1, arrivals: { times: [1s] }, work: 60ms }");

    assertThat(meanMillis(result)).isCloseTo(millis, within(0.01));
  }

  @Test
  void aRequestIsSixEvents() {
    RunResult result = run("calm");

    assertThat((double) result.events() / result.traffic().outcomes().total()).isBetween(6.0, 6.1);
  }

  @ParameterizedTest
  @CsvSource({"reject, VIOLATION", "lifo, PASS"})
  void aBacklogThatNobodyWaitsForDelaysRecovery(String queuePolicy, Verdict verdict) {
    RunResult result =
        run(
            "calm",
            RULES_ONLY,
            "system.config={ recoverWithin: 2s, queuePolicy: " + queuePolicy + " }",
            "workload.rate=350/s",
            "workload.timeout=500ms",
            "faults=[{ at: 5s, slow: { target: servers, factor: 20x } }]");

    assertThat(result.verdict()).as("%s", result.checks()).isEqualTo(verdict);
  }
}
