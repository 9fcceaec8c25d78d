package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.ServicesFact.Scaled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A slow dependency holds the threads of its callers, but not their CPU. */
@Tag("system")
class AutoscalerOutcomesTest {

  /** At first, each of four pods uses 5/s × 20ms = 100m of CPU, and 5/s × 30ms = 0.15 threads. */
  private static final String SLOW_DEPENDENCY =
      """
      duration: 420s
      system:
        protocol: services
        config:
          services:
            api:
              replicas: 4
              threads: 2
              queue: 2
              resources: { requests: { cpu: 200m } }
              endpoints: { get: { cpu: 20ms, calls: [db] } }
            db: { endpoints: { query: { cpu: 10ms } } }
      workload: { clients: 2, rate: 20/s, timeout: 10s }
      faults: [{ at: 60s, slow: { target: db, factor: 100x } }]
      """;

  private static final String ON_CPU = ".api.autoscaler={ maxReplicas: 12, cpuUtilization: 55 }";

  @Test
  void onCpuItRemovesPodsAfterTheStabilizationWindow() {
    ObservedRun run = ObservedRun.of(SLOW_DEPENDENCY, ON_CPU);

    assertThat(desiredAt(run, 330))
        .as("the recommendation at 45s holds for 300s")
        .isGreaterThanOrEqualTo(4);
    // Four cores complete at most 4 queries a second, which cost 80m: less than one pod's target.
    assertThat(desiredAt(run, 420)).isEqualTo(1);
  }

  @Test
  void onCpuItKeepsItsPodsWhileTheDependencyIsFast() {
    assertThat(ObservedRun.of(SLOW_DEPENDENCY, ON_CPU, "faults=[]").service("api").minReady())
        .isEqualTo(4);
  }

  @Test
  void onCpuItMeasuresAgainstTheRequestAndNotTheLimit() {
    // The pods use half of their request, and 5% of their limit.
    ObservedRun run =
        ObservedRun.of(
            SLOW_DEPENDENCY,
            "duration=45s",
            "faults=[]",
            ".api.resources.limits={ cpu: 2 }",
            ".api.autoscaler={ maxReplicas: 8, cpuUtilization: 20 }");

    assertThat(desiredAt(run, 45)).isEqualTo(8);
  }

  @Test
  void onBusyThreadsItAddsPodsAndAtMostDoublesThem() {
    ObservedRun run =
        ObservedRun.of(
            SLOW_DEPENDENCY,
            "duration=150s",
            ".api.autoscaler={ minReplicas: 4, maxReplicas: 12, busyThreads: 0.5 }");

    assertThat(run.times(Scaled.class).getFirst()).as("two periods of 15s").isBetween(60.0, 91.0);
    assertThat(run.facts(Scaled.class))
        .allSatisfy(step -> assertThat(step.to()).isBetween(step.from() + 1, 2 * step.from()));
    assertThat(desiredAt(run, 150)).isEqualTo(12);
  }

  @Test
  void itDoesNotScaleOnSamplesThatAreNoLongerRenewed() {
    String idle = ".api.autoscaler={ maxReplicas: 4, busyThreads: 1.5 }";
    String cut = "faults=[{ at: 60s, partition: [[api], [kube-controller-manager]] }]";

    assertThat(desiredAt(ObservedRun.of(SLOW_DEPENDENCY, idle, "faults=[]"), 420)).isOne();
    assertThat(desiredAt(ObservedRun.of(SLOW_DEPENDENCY, idle, cut), 420)).isEqualTo(4);
  }

  private static int desiredAt(ObservedRun run, int seconds) {
    return run.service("api").replicas().stream()
        .filter(change -> change.time() <= seconds * 1e9)
        .toList()
        .getLast()
        .desired();
  }

  @Test
  void itDoesNotScaleDownWhileOneOfTwoMetricsIsMissing() {
    String idle = ".api.autoscaler={ maxReplicas: 4, busyThreads: 1.5, cpuUtilization: 400 }";
    String cut = "faults=[{ at: 60s, partition: [[api], [kube-controller-manager]] }]";

    assertThat(desiredAt(ObservedRun.of(SLOW_DEPENDENCY, idle, "faults=[]"), 420)).isOne();
    assertThat(desiredAt(ObservedRun.of(SLOW_DEPENDENCY, idle, cut), 420)).isEqualTo(4);
  }

  @Test
  void itIgnoresTheCpuOfAPeriodInWhichAContainerWasDown() {
    ObservedRun run =
        ObservedRun.of(
            SLOW_DEPENDENCY,
            "duration=120s",
            ".api.autoscaler={ maxReplicas: 4, cpuUtilization: 50, behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } }",
            "faults=[{ at: 60s, for: 8s, kill: { target: api } }]");

    assertThat(run.service("api").restarts()).isPositive();
    assertThat(run.facts(Scaled.class)).isEmpty();
  }
}
