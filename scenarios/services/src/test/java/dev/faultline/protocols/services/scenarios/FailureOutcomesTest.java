package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact.ContainerRestarted;
import dev.faultline.protocols.services.ServicesFact.HostNotReady;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import dev.faultline.protocols.services.ServicesFact.ProbeFailed;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When Kubernetes notices a failure, and what it does then. */
@Tag("system")
class FailureOutcomesTest {

  private static final String PODS =
      """
      duration: 100s
      system:
        protocol: services
        nodes: 3
        config:
          cluster: { endpointPropagation: 100ms }
          services:
            api: { replicas: 3 }
      workload: { clients: 2, rate: 5/s, timeout: 2s }
      """;

  /** Covers the delays of the network, of watches and of the endpoints. */
  private static final double DELAYS = 0.3;

  @ParameterizedTest
  @ValueSource(ints = {10, 12, 14, 16, 18})
  void theDefaultLivenessProbeOrdersARestart21To31SecondsAfterAHang(int at) {
    ObservedRun run =
        ObservedRun.of(
            PODS,
            ".api.livenessProbe={}",
            "faults=[{ at: " + at + "s, pause: { target: api-1 } }]");

    double ordered = run.timeOf(ProbeFailed.class);
    assertThat(ordered - at).isBetween(21.0, 31.0);
    assertThat(run.timeOf(ContainerRestarted.class) - ordered)
        .as("a hung process ignores SIGTERM")
        .isCloseTo(30, within(DELAYS));
    assertThat(run.failures().getLast()).isLessThan(ordered + 30 + 2 * DELAYS);
  }

  @Test
  void anOverloadRestartsAllPodsOnlyIfTheLivenessProbeSharesTheQueue() {
    // Three pods serve 6/s of 10/s, so after a few seconds a queue is longer than the probe waits.
    String overloaded =
        """
        duration: 100s
        system:
          protocol: services
          config:
            services:
              api: { replicas: 3, threads: 1, queue: 20, endpoints: { work: { wait: 500ms } } }
        workload: { clients: 2, rate: 10/s, timeout: 15s }
        """;

    assertThat(
            ObservedRun.of(overloaded, ".api.livenessProbe={ endpoint: work }")
                .facts(ContainerRestarted.class))
        .map(restart -> restart.pod().name())
        .containsOnly("api-1", "api-2", "api-3");
    assertThat(ObservedRun.of(overloaded, ".api.livenessProbe={}").service("api").restarts())
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 23, 26, 29})
  void aDeadHostGetsTrafficFor40To55SecondsAndLosesItsPods300SecondsLater(int at) {
    ObservedRun run =
        ObservedRun.of(
            PODS,
            "duration=400s",
            "workload.rate=10/s",
            "faults=[{ at: " + at + "s, crash: { target: h1 } }]");

    double noticed = run.timeOf(HostNotReady.class);
    assertThat(noticed - at).isBetween(40.0, 55 + DELAYS);
    // The host gets 3.3 requests a second, so a gap of 3s has a probability of e^-10.
    assertThat(run.failures().getLast()).isBetween(noticed - 3, noticed + DELAYS);
    // The taint follows with the next check of the hosts, 5s later at most.
    assertThat(run.timeOf(PodTerminating.class) - noticed).isBetween(300 - DELAYS, 305 + DELAYS);
    assertThat(run.service("api").replicas().getLast().ready()).isEqualTo(3);
  }

  @Test
  void aCrashLoopRestartsAtOnceAndThenAfter10SecondsDoublingTo300() {
    assertThat(restartDelays(2, "duration=1000s"))
        .containsExactly(10L, 20L, 40L, 80L, 160L, 300L, 300L);
  }

  @Test
  void theDefaultTimeToRecoverAllowsForTheSlowestPod() {
    Scenario scenario = ObservedRun.scenario(PODS, ".slow={ startupTime: 5m }");

    assertThat(scenario.prepare(Scenarios.PROTOCOLS).deployment().recovery().bound())
        .as("7 min, the grace period and the startup")
        .isEqualTo(Duration.ofMinutes(7 + 5).plusSeconds(30));
  }

  @Test
  void tenMinutesOfRunningResetTheBackOff() {
    assertThat(restartDelays(590, "duration=1900s")).containsExactly(10L, 20L);
    assertThat(restartDelays(610, "duration=1900s")).containsExactly(0L, 0L);
  }

  /** Returns the seconds from each exit to its restart, after a first restart without delay. */
  private static List<Long> restartDelays(int lifetime, String duration) {
    List<Double> restarts =
        ObservedRun.of(
                PODS,
                duration,
                ".api.replicas=1",
                "workload.rate=1/s",
                "faults=[{ at: 5s, rollout: { target: api, crashAfter: " + lifetime + "s } }]")
            .times(ContainerRestarted.class);
    // The first process starts after an image pull of 1s.
    assertThat(restarts.getFirst()).isCloseTo(5.0 + 1 + lifetime, within(1.0));
    return IntStream.range(1, restarts.size())
        .mapToObj(i -> Math.round(restarts.get(i) - restarts.get(i - 1) - lifetime))
        .toList();
  }
}
