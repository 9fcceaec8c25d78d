package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.failedShare;
import static dev.faultline.protocols.balancer.scenarios.Runs.policy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.balancer.health.HealthFact;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Killed and stopped servers and balancers. A message takes 1ms. */
class StoppedProcessesTest {
  /** A request of 100ms is in progress when the fault begins at 50ms; one of 1ms comes at 60ms. */
  private static RunResult run(int balancers, String config, String fault) {
    RunResult result =
        Runs.run(
            "calm",
            "system={ protocol: balancer, nodes: { servers: 1, balancers: %d }, config: { %s } }"
                .formatted(balancers, config),
            "network={ latency: 1ms }",
            "workload={ clients: 1, timeout: 1s }",
            "duration=3s",
            "history=full",
            "recovery=false",
            "checks=[balancer]",
            "faults=[{ at: 50ms, for: 200ms, " + fault + " }]",
            "operations=[{ at: 10ms, client: c1, request: { work: 100ms } },"
                + " { at: 60ms, client: c1, request: { work: 1ms } }]");
    assertThat(result.violations()).isEmpty();
    return result;
  }

  private static List<String> endings(int balancers, String config, String fault) {
    return run(balancers, config, fault).history().stream()
        .map(each ->
            each.outcome().getClass().getSimpleName() + " at " + each.completed() / 1_000_000)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | kill: { target: s1 }              | Unknown at 51 | Failed at 62
          1 | kill: { target: s1 }              | Unknown at 52 | Failed at 64
          1 | kill: { target: b1 }              | Unknown at 51 | Failed at 62
          0 | stop: { target: s1 }              | Ok at 112     | Failed at 62
          1 | stop: { target: s1 }              | Ok at 114     | Failed at 64
          1 | stop: { target: b1 }              | Ok at 114     | Failed at 62
          1 | stop: { target: s1, grace: 20ms } | Unknown at 72 | Failed at 64
          """)
  void callsEndWithoutATimeout(int balancers, String fault, String inProgress, String later) {
    assertThat(endings(balancers, "", fault)).containsExactly(inProgress, later);
  }

  @Test
  void lossesAreNamedAfterTheErrorOfTheirConnection() {
    RunResult result = run(0, "", "kill: { target: s1 }");

    assertThat(result.traffic().serviceLevels().failures(0, Long.MAX_VALUE))
        .map(losses -> losses.reason().error().orElseThrow())
        .containsExactly("connection reset", "connection refused");
  }

  @ParameterizedTest
  @CsvSource({
    "clients, refused, Unknown, Ok",
    "balancers, rejected, Unknown, Ok",
    "balancers, reset, Ok, Failed",
    "clients, reset, Ok, Failed",
    "balancers, timeout, Unknown, Failed"
  })
  void refusalsAndResetsAreRetriedByTheirNames(
      String who, String on, String inProgress, String later) {
    String config = who + ": { retries: { on: [" + on + "], backoff: 300ms, jitter: none } }";

    assertThat(endings(1, config, "kill: { target: s1 }"))
        .map(ending -> ending.split(" ", 2)[0])
        .containsExactly(inProgress, later);
  }

  @ParameterizedTest
  @ValueSource(strings = {"clients", "balancers"})
  void aRefusalAfterAResetIsNoCertainFailure(String who) {
    String config = who + ": { retries: { backoff: 1ms } }";

    assertThat(endings(1, config, "kill: { target: s1 }").getFirst()).startsWith("Unknown");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "stop"})
  void probesFailWithoutATimeout(String fault) {
    Simulation simulation =
        Runs.simulation(
            "calm",
            "system.config={ workers: 1000, health: { check: { interval: 100ms, timeout: 5s } } }",
            "workload.work=3s",
            "workload.timeout=5s",
            "faults=[{ at: 1s, " + fault + ": { target: s1 } }]");

    assertThat(simulation.runUntil(HealthFact.FoundUnhealthy.class, Duration.ofMillis(1250)))
        .isPresent();
  }

  /** Measured with nginx, without passive checks and retries. */
  @ParameterizedTest
  @CsvSource({"least-requests, 0.147", "round-robin, 0.083"})
  void aKilledServerCostsWhatItDoesBehindNginx(String word, double measured) {
    assertThat(failedShare(Runs.run("server-killed", policy(word))))
        .isCloseTo(measured, within(0.02));
  }

  @ParameterizedTest
  @ValueSource(strings = {"passive: {}", "outliers: {}"})
  void refusalsCountForPassiveChecks(String health) {
    assertThat(failedShare(Runs.run("server-killed", "system.config.health={ " + health + " }")))
        .isBetween(0.0001, 0.005);
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "true"})
  void anOrderlyRollingRestartAbandonsNoWork(String tcp) {
    RunResult result = Runs.run("rolling-restart", "network.tcp=" + tcp);

    assertThat(failedShare(result)).isZero();
    assertThat(result.readings().servers())
        .allMatch(load -> load.requests().lost() == 0)
        .allMatch(load -> load.overTime().stream().anyMatch(slice -> slice.up() == 0));
  }
}
