package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.failedShare;
import static dev.faultline.protocols.balancer.scenarios.Runs.run;
import static dev.faultline.protocols.balancer.scenarios.Runs.simulation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.balancer.health.HealthFact;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that users copy from Envoy and nginx behave as they do there. */
@Tag("system")
class NamedSystemsTest {
  private static final String CONFIG = "system.config.";

  /** Two servers that get 100 requests a second in turn. */
  private static String[] pair(String config, String faults, int seconds) {
    return new String[] {
      "system={ protocol: balancer, nodes: 2, config: { workers: 8, " + config + " } }",
      "network={ latency: 100us }",
      "workload={ clients: 1, rate: 100/s, arrivals: constant, work: 1ms, timeout: 100ms }",
      "duration=" + seconds + "s",
      "faults=[" + faults + "]",
      "checks=[balancer]"
    };
  }

  private static long failures(RunResult result) {
    assertThat(result.violations()).isEmpty();
    return result.traffic().outcomes().total() - result.traffic().outcomes().ok();
  }

  @ParameterizedTest
  @CsvSource({"1s, false, 5, 6", "3s, false, 11, 12", "1s, true, 3, 4"})
  void theIntervalOfProbesBeginsWhenOneHasEnded(
      String timeout, boolean fixedRate, double best, double worst) {
    String check =
        "health.check={ interval: 1s, timeout: %s, unhealthyThreshold: 3, fixedRate: %s }"
            .formatted(timeout, fixedRate);
    DoubleSummaryStatistics seconds =
        IntStream.rangeClosed(1, 16)
            .mapToDouble(seed -> {
              Simulation simulation =
                  simulation(
                      "calm",
                      "seed=" + seed,
                      "workload.rate=1/s",
                      CONFIG + check,
                      "faults=[{ at: 3s, crash: { target: s1 } }]");
              simulation.runUntil(HealthFact.FoundUnhealthy.class, Duration.ofSeconds(20));
              return simulation.now().toMillis() / 1e3 - 3;
            })
            .summaryStatistics();

    assertThat(seconds.getMin()).isBetween(best - 0.02, best + 0.3);
    assertThat(seconds.getMax()).isBetween(worst - 0.3, worst + 0.02);
  }

  @Test
  void probesThatGetErrorsTakeAServerOutAtTheThreshold() {
    String config =
        "errors: { s1: 100% }, health: { check: { interval: 1s, unhealthyThreshold: 3 } }";

    assertThat(failures(run("calm", pair(config, "", 6)))).isCloseTo(300, within(1L));
    // The first probe is sent at once, and the second within an interval.
    assertThat(failures(run("calm", pair(config + ", probeErrors: { s1: 100% }", "", 6))))
        .isBetween(50L, 101L);
  }

  @Test
  void aRetryToAnyHostMayMeetTheBrokenOneAgain() {
    RunResult result =
        run("retries-hide-errors", CONFIG + "policy=random", CONFIG + "balancers.retries.host=any");

    assertThat(failedShare(result)).isCloseTo(0.04, within(0.012));
  }

  /** Half of the first attempts fail; with previous-hosts, so do a quarter of their retries. */
  @ParameterizedTest
  @CsvSource({"untried, 0", "previous-hosts, 0.125", "any, 0.25"})
  void previousHostsPicksOnceMore(String host, double failed) {
    String config =
        "policy: random, errors: { s1: 100% }, balancers: { retries: { attempts: 2, host: "
            + host
            + " } }";

    assertThat(failedShare(run("calm", pair(config, "", 30)))).isCloseTo(failed, within(0.02));
  }

  @ParameterizedTest
  @CsvSource({"untried, 0", "previous-hosts, 0.25"})
  void previousHostsStaysInItsPriorityLevel(String host, double failed) {
    String config =
        "errors: { s1: 50% }, routing: { priorities: { s2: 1 } }, balancers: { retries: { attempts: 2, host: "
            + host
            + " } }";

    assertThat(failedShare(run("calm", pair(config, "", 30)))).isCloseTo(failed, within(0.02));
  }

  @Test
  void withoutPanicEveryServerMayBeEjected() {
    RunResult result =
        run(
            "calm",
            pair(
                "errors: { s1..s2: 100% }, health: { panicThreshold: 0%, outliers: { maxFails: 1, maxShare: 100% } }",
                "", 2));

    assertThat(result.readings().servers()).allMatch(load -> load.requests().arrived() == 1);
  }

  @Test
  void passiveChecksTestAServerWithOneRequestInEachTimeout() {
    String config = "health: { passive: { maxFails: 3, failTimeout: 2s } }";

    // Five more are on their way when the third times out; then one at 3.2s, 5.3s and 7.4s.
    assertThat(
            failures(run("calm", pair(config, "{ at: 1s, for: 8s, crash: { target: s1 } }", 12))))
        .isBetween(10L, 11L);
  }

  @Test
  void aServerWithExactlyMaxFailsIsTestedWithOneRequestToo() {
    // A refusal returns before the next request, so no further failure is on its way.
    String config = "health: { passive: { maxFails: 1, failTimeout: 2s } }";
    String faults =
        "{ at: 1s, for: 100ms, kill: { target: s1 } }, { at: 2s, for: 2s, crash: { target: s1 } }";

    assertThat(failures(run("calm", pair(config, faults, 5)))).isEqualTo(2);
  }

  @Test
  void aServerThatPassesItsTestGetsItsShareAgain() {
    RunResult result =
        run(
            "calm",
            pair(
                "health: { passive: { failTimeout: 1s } }",
                "{ at: 1s, for: 500ms, crash: { target: s1 } }",
                5));

    assertThat(result.readings().servers().getFirst().requests().arrived()).isBetween(190L, 200L);
  }

  @ParameterizedTest
  @CsvSource({"'[refused, reset, timeout]', 100", "[error], 1"})
  void passiveChecksCountOnlyTheListedFailuresAndKnowNoPanic(String on, long reached) {
    RunResult result =
        run(
            "calm",
            pair("errors: { s1..s2: 100% }, health: { passive: { on: " + on + " } }", "", 2));

    assertThat(result.readings().servers())
        .allSatisfy(
            load -> assertThat(load.requests().arrived()).isCloseTo(reached, within(reached / 50)));
  }
}
