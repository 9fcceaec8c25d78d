package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact.PodEvicted;
import dev.faultline.protocols.services.ServicesFact.PodScheduled;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import dev.faultline.protocols.services.ServicesFact.PodUnschedulable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the scheduler puts pods, and which pods a drain may evict. */
class SchedulingRulesTest {

  /** The zone a has the hosts h1 and h4. */
  private static final String CLUSTER =
      """
      duration: 100s
      recovery: false
      system:
        protocol: services
        nodes: 6
        config:
          services:
            api: { replicas: 6 }
      network: { zones: [a, b, c] }
      workload: { clients: 1, rate: 1/s, timeout: 2s }
      """;

  private static final String DRAIN_ZONE = "faults=[{ at: 10s, drain: { target: a } }]";

  private static int ready(ObservedRun run) {
    return run.service("api").replicas().getLast().ready();
  }

  @Test
  void aRevisionIsSpreadOverTheHostsByDefault() {
    ObservedRun run = ObservedRun.of(CLUSTER, "faults=[{ at: 10s, rollout: { target: api } }]");

    assertThat(run.facts(PodScheduled.class))
        .map(PodScheduled::host)
        .hasSize(6)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ".api.resources={ requests: { cpu: 4 } }",
        ".api.resources={ requests: { memory: 16Gi } }",
        ".api.resources={ limits: { memory: 16Gi } }",
        "system.config.cluster={ maxPods: 1 }",
        ".api.podAntiAffinity=kubernetes.io/hostname"
      })
  void podsThatFitNoHostWaitUntilTheDrainEnds(String onePodPerHost) {
    ObservedRun run =
        ObservedRun.of(
            CLUSTER, onePodPerHost, "faults=[{ at: 10s, for: 30s, drain: { target: a } }]");

    assertThat(run.facts(PodUnschedulable.class)).hasSize(2);
    assertThat(run.times(PodScheduled.class)).hasSize(2).allMatch(time -> time > 40 && time < 41);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ".api.resources={ requests: { cpu: 3 } }",
        ".api.podAntiAffinity=kubernetes.io/hostname"
      })
  void aTerminatingPodStillOccupiesItsHost(String onePodPerHost) {
    ObservedRun run =
        ObservedRun.of(
            CLUSTER,
            onePodPerHost,
            ".api.preStop=8s",
            "faults=[{ at: 10s, rollout: { target: api } }]");

    assertThat(run.times(PodScheduled.class).getFirst()).isBetween(18.0, 20.0);
  }

  @ParameterizedTest
  @CsvSource({
    "1, DoNotSchedule, 4",
    "2, DoNotSchedule, 4",
    "3, DoNotSchedule, 6",
    "1, ScheduleAnyway, 6"
  })
  void anEmptyZoneLimitsTheOthersToTheMaximumSkew(
      int maxSkew, String whenUnsatisfiable, int ready) {
    ObservedRun run =
        ObservedRun.of(
            CLUSTER,
            DRAIN_ZONE,
            ".api.topologySpreadConstraints=[{ maxSkew: "
                + maxSkew
                + ", whenUnsatisfiable: "
                + whenUnsatisfiable
                + " }]");

    assertThat(ready(run)).isEqualTo(ready);
  }

  @Test
  void theHostWithTheMostFreeCapacityIsPreferred() {
    // Five of the six hosts run a large pod.
    ObservedRun run =
        ObservedRun.of(
            CLUSTER,
            ".api.replicas=1",
            ".large={ replicas: 5, resources: { requests: { cpu: 3 } } }",
            "faults=[{ at: 10s, rollout: { target: api } }, { at: 20s, rollout: { target: api } }, { at: 30s, rollout: { target: api } }]");

    assertThat(run.facts(PodScheduled.class).stream().map(PodScheduled::host).distinct())
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "minAvailable: 5, 1",
    "minAvailable: 51%, 2",
    "maxUnavailable: 1%, 1",
    "maxUnavailable: 3, 3"
  })
  void aBudgetRoundsPercentagesUp(String budget, int evicted) {
    ObservedRun run =
        ObservedRun.of(
            CLUSTER,
            ".api.disruptionBudget={ " + budget + " }",
            "faults=[{ at: 10s, drain: { target: hosts } }]");

    assertThat(run.facts(PodEvicted.class)).hasSize(evicted);
  }

  @Test
  void aRefusedEvictionIsRetriedEveryFiveSeconds() {
    ObservedRun run =
        ObservedRun.of(
            CLUSTER,
            DRAIN_ZONE,
            ".api={ replicas: 6, startupTime: 6s, readinessProbe: { periodSeconds: 1 }, disruptionBudget: { maxUnavailable: 1 } }");

    List<Double> evictions = run.times(PodEvicted.class);
    assertThat(evictions.get(1) - evictions.get(0)).isCloseTo(10, within(0.1));
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 2, 1", "3, 1, 3, 0", "3, 2, 2, 0", "1, 1, 0, 0"})
  void anUnreadyPodIsEvictedOnlyWhileItsServiceIsHealthy(
      int replicas, int unready, int minAvailable, int evicted) {
    ObservedRun run =
        ObservedRun.of(
            CLUSTER,
            "system.nodes=3",
            ".api.readinessProbe={ initialDelaySeconds: 1 }",
            ".api.replicas=" + replicas,
            ".api.disruptionBudget={ minAvailable: " + minAvailable + " }",
            "faults=[{ at: 5s, kill: { target: { random: "
                + unready
                + ", of: api } } }, { at: 10s, drain: { target: hosts } }]");

    assertThat(run.facts(PodTerminating.class)).hasSize(evicted);
    assertThat(run.facts(PodEvicted.class)).as("ready pods").isEmpty();
  }
}
