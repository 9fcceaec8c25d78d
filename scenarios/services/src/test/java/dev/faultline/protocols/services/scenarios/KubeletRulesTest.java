package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact.ContainerRestarted;
import dev.faultline.protocols.services.ServicesFact.EndpointChanged;
import dev.faultline.protocols.services.ServicesFact.HostNotReady;
import dev.faultline.protocols.services.ServicesFact.HostReady;
import dev.faultline.protocols.services.ServicesFact.ImagePullFailed;
import dev.faultline.protocols.services.ServicesFact.PodScheduled;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import dev.faultline.protocols.services.ServicesFact.ProbeFailed;
import dev.faultline.protocols.services.ServicesFact.RolloutCompleted;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Probes, grace periods, image pulls and the graceful shutdown of a host. */
class KubeletRulesTest {

  private static final String POD =
      """
      duration: 100s
      recovery: false
      system:
        protocol: services
        nodes: 1
        config:
          cluster: { imagePullTime: 3s }
          services:
            api: { replicas: 1 }
      workload: { clients: 1, rate: 1/s, timeout: 2s }
      """;

  private static final String HANG = "faults=[{ at: 10s, pause: { target: api-1 } }]";
  private static final String ROLLOUT = "faults=[{ at: 10s, rollout: { target: api } }]";

  /** Covers the delays of the network and of watches. */
  private static final double DELAYS = 0.3;

  @ParameterizedTest
  @CsvSource({"2, 1, 1, 1", "2, 1, 5, 9", "1, 1, 5, 5", "2, 3, 5, 15"})
  void probesFollowEachOtherAfterThePeriodOrALongerTimeout(
      int period, int timeout, int threshold, double earliest) {
    ObservedRun run =
        ObservedRun.of(
            POD,
            HANG,
            ".api.readinessProbe={ periodSeconds: "
                + period
                + ", timeoutSeconds: "
                + timeout
                + " }",
            ".api.readinessProbe.failureThreshold=" + threshold);

    assertThat(run.timeOf(ProbeFailed.class) - 10).isBetween(earliest, earliest + period);
    assertThat(run.facts(ContainerRestarted.class)).isEmpty();
  }

  @Test
  void onlyConsecutiveFailuresCount() {
    // Each pause fails two probes.
    String pauses =
        IntStream.of(10, 20, 30)
            .mapToObj(at -> "{ at: " + at + "s, for: 5s, pause: { target: api-1 } }")
            .collect(Collectors.joining(", ", "faults=[", "]"));
    String probe = ".api.readinessProbe={ periodSeconds: 2 }";

    assertThat(ObservedRun.of(POD, pauses, probe).facts(ProbeFailed.class)).isEmpty();
    assertThat(
            ObservedRun.of(POD, pauses, probe, ".api.readinessProbe.failureThreshold=2")
                .facts(ProbeFailed.class))
        .hasSize(3);
  }

  @Test
  void aCrashDoesNotResetTheCountOfFailures() {
    // The first process fails two probes, and the second fails all while it starts.
    ObservedRun run =
        ObservedRun.of(
            POD,
            "duration=55s",
            ".api.livenessProbe={}",
            ".api.startupTime=60s",
            "faults=[{ at: 10s, for: 20s, pause: { target: api-1 } }, { at: 29900ms, for: 0s, kill: { target: api-1 } }]");

    assertThat(run.times(ProbeFailed.class).getFirst()).isBetween(30.0, 41.0);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 1, 0", "0, 0, 3, 10", "0, 7, 1, 10", "6, 0, 1, 10", "6, 0, 2, 15"})
  void aPodIsProbedWhenItsContainerStartsAndThenEveryPeriod(
      int startupTime, int initialDelay, int successThreshold, double ready) {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ROLLOUT,
            ".api.startupTime=" + startupTime + "s",
            ".api.readinessProbe={ periodSeconds: 5, initialDelaySeconds: " + initialDelay + " }",
            ".api.readinessProbe.successThreshold=" + successThreshold);

    double started = run.timeOf(PodScheduled.class) + 3;
    assertThat(run.times(EndpointChanged.class).getFirst() - started)
        .isCloseTo(ready, within(DELAYS));
  }

  @Test
  void anInitialDelayRunsWhileTheStartupProbeFails() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ROLLOUT,
            ".api.startupTime=12s",
            ".api.startupProbe={ periodSeconds: 5, failureThreshold: 10 }",
            ".api.readinessProbe={ periodSeconds: 1, initialDelaySeconds: 20 }");

    double started = run.timeOf(PodScheduled.class) + 3;
    assertThat(run.times(EndpointChanged.class).getFirst() - started).isBetween(20.0, 21 + DELAYS);
  }

  @Test
  void aStartupProbeSuspendsTheLivenessProbeUntilItsOwnThreshold() {
    String slow = ".api={ startupTime: 45s, livenessProbe: {} }";

    assertThat(firstFailure(ObservedRun.of(POD, ROLLOUT, slow))).endsWith("liveness probe");
    assertThat(
            firstFailure(
                ObservedRun.of(POD, ROLLOUT, slow, ".api.startupProbe={ failureThreshold: 4 }")))
        .endsWith("startup probe");
    assertThat(
            ObservedRun.of(POD, ROLLOUT, slow, ".api.startupProbe={ failureThreshold: 5 }")
                .facts(ProbeFailed.class))
        .isEmpty();
  }

  private static String firstFailure(ObservedRun run) {
    assertThat(run.facts(ContainerRestarted.class)).isNotEmpty();
    return run.facts(ProbeFailed.class).getFirst().describe();
  }

  @ParameterizedTest
  @CsvSource({"20, 0, 20", "20, 10, 20", "10, 9, 11", "10, 20, 12", "0, 5, 2"})
  void theGracePeriodIncludesPreStopButLeavesTwoSecondsAfterSigterm(
      int grace, int preStop, double killed) {
    ObservedRun run =
        ObservedRun.of(
            POD,
            HANG,
            ".api.livenessProbe={}",
            ".api.terminationGracePeriodSeconds=" + grace,
            ".api.preStop=" + preStop + "s");

    assertThat(run.timeOf(ContainerRestarted.class) - run.timeOf(ProbeFailed.class))
        .isCloseTo(killed, within(DELAYS));
  }

  @Test
  void aTerminatingPodHasNoLivenessProbe() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ".api.livenessProbe={}",
            ".api.terminationGracePeriodSeconds=60",
            "faults=[{ at: 10s, pause: { target: api-1 } }, { at: 10s, rollout: { target: api } }]");

    assertThat(run.facts(PodTerminating.class)).hasSize(1);
    assertThat(run.facts(ProbeFailed.class)).isEmpty();
  }

  @Test
  void aHostPullsAnImageOnce() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ROLLOUT,
            ".api.replicas=3",
            ".api.strategy={ rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }");

    assertThat(gaps(run.times(PodScheduled.class), 0)).containsExactly(3L, 0L);
  }

  @Test
  void aFailedPullIsRetriedAfter10SecondsDoublingTo300() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            "duration=1200s",
            "faults=[{ at: 5s, crash: { target: image-registry } }, { at: 10s, rollout: { target: api } }]");

    assertThat(gaps(run.times(ImagePullFailed.class), 30))
        .containsExactly(10L, 20L, 40L, 80L, 160L, 300L, 300L);
  }

  @ParameterizedTest
  @CsvSource({"400, 40", "700, 10"})
  void theBackOffOfPullsExpiresAfterTenMinutes(int at, long delay) {
    ObservedRun run =
        ObservedRun.of(
            POD,
            "duration=" + (at + 120) + "s",
            ".api.imagePullPolicy=Always",
            "faults=[{ at: 5s, for: 80s, crash: { target: image-registry } }, { at: 10s, for: 0s, kill: { target: api-1 } }, "
                + "{ at: 300s, crash: { target: image-registry } }, { at: "
                + at
                + "s, for: 0s, kill: { target: api-1 } }]");

    // The first outage fails two pulls.
    assertThat(gaps(run.times(ImagePullFailed.class), 30).get(2)).isEqualTo(delay);
  }

  @ParameterizedTest
  @CsvSource({"IfNotPresent, 1", "Always, 0"})
  void onlyThePolicyAlwaysNeedsTheRegistryForARestart(String policy, int restarts) {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ".api.imagePullPolicy=" + policy,
            "faults=[{ at: 5s, crash: { target: image-registry } }, { at: 10s, for: 0s, kill: { target: api-1 } }]");

    assertThat(run.facts(ContainerRestarted.class)).hasSize(restarts);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 15})
  void aHostThatShutsDownIsNotReadyAtOnceAndGetsNoReplacements(int preStop) {
    ObservedRun run =
        ObservedRun.of(
            POD,
            "system.nodes=3",
            ".api.replicas=6",
            ".api.preStop=" + preStop + "s",
            "faults=[{ at: 10s, for: 60s, stop: { target: h1, grace: 30s } }]");

    assertThat(run.timeOf(HostNotReady.class)).isCloseTo(10, within(DELAYS));
    assertThat(run.facts(PodScheduled.class))
        .hasSize(2)
        .noneMatch(pod -> pod.host().name().equals("h1"));
    assertThat(run.timeOf(HostReady.class)).isGreaterThan(70);
  }

  @Test
  void thePodsOfAHostThatHasShutDownNoLongerOccupyTheirZone() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            "system.nodes=4",
            "network.zones=[a, b]",
            ".api={ replicas: 2, podAntiAffinity: topology.kubernetes.io/zone }",
            "faults=[{ at: 10s, for: 20s, stop: { target: [h1, h2], grace: 10s } }, { at: 60s, for: 20s, stop: { target: [h3, h4], grace: 10s } }]");

    assertThat(run.times(PodScheduled.class)).isNotEmpty().allMatch(time -> time % 50 < 15);
  }

  /** Returns the whole seconds between consecutive times, less a constant. */
  private static List<Long> gaps(List<Double> times, int less) {
    return IntStream.range(1, times.size())
        .mapToObj(i -> Math.round(times.get(i) - times.get(i - 1)) - less)
        .toList();
  }

  @Test
  void aProcessExitsIfItsCallAtStartFails() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ROLLOUT,
            "system.config.ingress={ routes: { api/get: 100% } }",
            ".api={ onStart: load, endpoints: { get: {}, load: { errors: 100% } } }");

    assertThat(run.facts(ContainerRestarted.class)).hasSizeGreaterThan(1);
  }

  @Test
  void thePolicyAlwaysDoesNotDownloadAnImageThatTheHostHas() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ".api.imagePullPolicy=Always",
            "faults=[{ at: 10s, for: 0s, kill: { target: api-1 } }]");

    assertThat(run.timeOf(ContainerRestarted.class)).isCloseTo(10, within(DELAYS));
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void aRolloutThatOnlyRestartsNeedsNoRegistry(boolean restart, int completed) {
    ObservedRun run =
        ObservedRun.of(
            POD,
            "faults=[{ at: 5s, crash: { target: image-registry } }, { at: 10s, rollout: { target: api, restart: "
                + restart
                + " } }]");

    assertThat(run.facts(RolloutCompleted.class)).hasSize(completed);
  }

  @Test
  void aVersionThatIsNeverReadyPassesItsOtherProbes() {
    ObservedRun run =
        ObservedRun.of(
            POD,
            ".api={ startupProbe: {}, readinessProbe: {}, livenessProbe: {} }",
            "faults=[{ at: 10s, rollout: { target: api, neverReady: true } }]");

    assertThat(run.facts(RolloutCompleted.class)).isEmpty();
    assertThat(run.facts(ContainerRestarted.class)).isEmpty();
  }
}
