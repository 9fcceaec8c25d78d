package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.protocols.services.ServicesFact.PodEvicted;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import dev.faultline.protocols.services.ServicesFact.RolloutCompleted;
import dev.faultline.protocols.services.ServicesFact.RolloutStalled;
import dev.faultline.protocols.services.ServicesFact.RolloutStepped;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a rollout or a drain costs. */
@Tag("system")
class RolloutOutcomesTest {

  private static final String ROLLOUT =
      """
      duration: 100s
      system:
        protocol: services
        nodes: 4
        config:
          cluster: { endpointPropagation: 3s }
          services:
            api:
              replicas: 4
              startupTime: 5s
              readinessProbe: { periodSeconds: 1 }
              strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
      workload: { clients: 2, rate: 50/s, timeout: 2s }
      faults: [{ at: 5s, rollout: { target: api } }]
      """;

  private static final String DRAIN = "faults=[{ at: 5s, drain: { target: [h1, h2, h3] } }]";

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aPodLosesItsRequestsFromTheEndOfPreStopUntilTheEndpointsHaveChanged(int preStop) {
    ObservedRun run = ObservedRun.of(ROLLOUT, ".api.preStop=" + preStop + "s");

    assertThat(run.facts(RolloutCompleted.class)).hasSize(1);
    assertThat(run.service("api").minReady()).isEqualTo(4);
    // Each of the four pods has a quarter of 50/s; its successor is added as late as it is removed.
    double expected = 4 * (50.0 / 4) * (3 - preStop);
    assertThat((double) run.failures().size()).isCloseTo(expected, within(4 * Math.sqrt(expected)));
  }

  /** Open connections keep a pod busy throughout preStop, so its exit loses a few requests. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { at: 5s, rollout: { target: api } }
          { at: 5s, for: 8s, rollout: { target: api } }
          { at: 5s, for: 2s, drain: { target: [h1, h2, h3] } }
          """)
  void lossesAtTheExitOfAPodCountForTheCommandThatRemovedIt(String fault) {
    ObservedRun run =
        ObservedRun.of(
            ROLLOUT,
            "duration=60s",
            "faults=[" + fault + "]",
            ".api.preStop=15s",
            ".api.onSigterm=exit",
            ".api.endpoints={ default: { wait: 100ms } }",
            "system.config.ingress={ via: kube-proxy, edges: { api: { keepAlive: true } } }");
    FaultImpact impact = FaultImpact.of(run.result().ending()).getFirst();

    assertThat(run.failures().getLast()).isGreaterThan(impact.fault().to() / 1e9 + 5);
    assertThat(impact.lost()).isEqualTo(run.failures().size());
    assertThat(impact.until() / 1e9).isEqualTo(Math.ceil(run.failures().getLast()));
    assertThat(impact.recover().kind()).isNotEqualTo(TimeSinceFault.Kind.NEVER);
  }

  @Test
  void aRollbackSettlesOnlyWhenItsLastPodHasLeftTheRoutes() {
    ObservedRun run =
        ObservedRun.of(
            ROLLOUT, "duration=40s", "faults=[{ at: 5s, for: 8s, rollout: { target: api } }]");
    FaultImpact impact = FaultImpact.of(run.result().ending()).getFirst();

    assertThat(run.failures().getLast())
        .isBetween(impact.fault().to() / 1e9 + 5, impact.fault().settled() / 1e9);
    assertThat(impact.lost()).isEqualTo(run.failures().size());
  }

  @Test
  void lossesAfterTheOldPodsAreGoneDoNotCountForTheRollout() {
    ObservedRun run =
        ObservedRun.of(
            ROLLOUT,
            "duration=60s",
            ".api.preStop=4s",
            ".api.endpoints={ default: { errors: 2% } }");
    FaultImpact impact = FaultImpact.of(run.result().ending()).getFirst();
    double gone = run.times(PodTerminating.class).getLast() + 4 + 3;

    assertThat(run.failures().getLast()).isGreaterThan(gone + 5);
    assertThat(impact.until() / 1e9).isLessThanOrEqualTo(Math.ceil(gone) + 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # A pod stays terminating on a dead host, whose failure is noticed before, later or too late.
          { at: 1s, crash: { target: h1 } }, { at: 55s, rollout: { target: api } }                | 600 | 95
          { at: 5s, for: 9s, drain: { target: h1 } }, { at: 6s, crash: { target: h1 } }           | 600 | 65
          { at: 5s, for: 9s, drain: { target: h1 } }, { at: 6s, crash: { target: h1 } }           | 10  | 31
          # A rollback removes a pod from a dead host, or stalls because its own pod is placed there.
          { at: 5s, for: 20s, rollout: { target: api } }, { at: 24s, crash: { target: [h1, h2] } } | 10 | 90
          { at: 5s, for: 20s, rollout: { target: api } }, { at: 6s, crash: { target: h1 } }       | 10  | 65
          """)
  void aPodThatIsNeverDeletedDoesNotProlongTheCommand(String faults, int grace, double latest) {
    ObservedRun run =
        ObservedRun.of(
            ROLLOUT,
            "duration=120s",
            "faults=[" + faults + "]",
            ".api.preStop=4s",
            ".api.terminationGracePeriodSeconds=" + grace,
            ".api.endpoints={ default: { errors: 2% } }");
    FaultImpact impact =
        FaultImpact.of(run.result().ending()).stream()
            .filter(each -> !each.fault().kind().haltsNodes())
            .findFirst()
            .orElseThrow();

    assertThat(run.failures().getLast()).isGreaterThan(100);
    assertThat(impact.fault().settled() / 1e9).isLessThan(latest);
    assertThat(impact.until() / 1e9).isLessThan(latest);
  }

  @Test
  void terminatingPodsServeWhileNoOtherIsReady() {
    ObservedRun run =
        ObservedRun.of(
            ROLLOUT,
            "duration=30s",
            ".api.strategy={ type: Recreate }",
            ".api.preStop=10s",
            "system.config.ingress.via=kube-proxy");

    assertThat(run.failures().getFirst()).as("the end of preStop").isBetween(15.0, 15.5);
  }

  @Test
  void noRequestFailsIfPreStopOutlastsThePropagation() {
    ObservedRun run = ObservedRun.of(ROLLOUT, ".api.preStop=4s");

    assertThat(run.facts(RolloutCompleted.class)).hasSize(1);
    assertThat(run.facts(PodTerminating.class)).hasSize(4);
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void onlyAProcessThatDrainsFinishesItsOpenRequests() {
    String slow = ".api.endpoints={ default: { wait: 1800ms } }";

    assertThat(ObservedRun.of(ROLLOUT, slow, ".api.preStop=4s", ".api.onSigterm=drain").failures())
        .isEmpty();
    assertThat(ObservedRun.of(ROLLOUT, slow, ".api.preStop=4s", ".api.onSigterm=exit").failures())
        .isNotEmpty();
  }

  @Test
  void aVersionThatIsNeverReadyStallsWhileTheOldPodsServe() {
    ObservedRun run =
        ObservedRun.of(
            ROLLOUT,
            ".api.progressDeadlineSeconds=60",
            "faults=[{ at: 5s, rollout: { target: api, neverReady: true } }]");

    assertThat(run.timeOf(RolloutStalled.class)).isBetween(65.0, 67.0);
    assertThat(run.facts(RolloutCompleted.class)).isEmpty();
    assertThat(run.facts(PodTerminating.class)).isEmpty();
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void tenReplicasRollWithAtMostThirteenPodsAndAtLeastEightReady() {
    ObservedRun run =
        ObservedRun.of(ROLLOUT, ".api.replicas=10", ".api.strategy={}", "workload.rate=5/s");

    assertThat(run.facts(RolloutCompleted.class)).hasSize(1);
    assertThat(run.facts(RolloutStepped.class).stream().mapToInt(RolloutStepped::pods).max())
        .hasValue(13);
    assertThat(run.service("api").minReady()).isEqualTo(8);
    assertThat(run.facts(PodTerminating.class)).hasSize(10);
  }

  @Test
  void aDrainWaitsForEachReplacementThatItsBudgetNeeds() {
    ObservedRun run = ObservedRun.of(ROLLOUT, DRAIN, ".api.disruptionBudget={ minAvailable: 3 }");

    List<Double> evictions = run.times(PodEvicted.class);
    assertThat(evictions).hasSize(3);
    assertThat(evictions.get(1) - evictions.get(0)).as("the startup time").isGreaterThan(5);
    assertThat(evictions.get(2) - evictions.get(1)).as("the startup time").isGreaterThan(5);
    assertThat(run.service("api").minReady()).isEqualTo(3);
  }

  @Test
  void aDrainWithoutABudgetEvictsAllAtOnce() {
    assertThat(ObservedRun.of(ROLLOUT, DRAIN).service("api").minReady()).isEqualTo(1);
  }

  @Test
  void aBudgetWithoutSlackBlocksADrainButNotARollout() {
    String budget = ".api.disruptionBudget={ maxUnavailable: 0 }";

    assertThat(ObservedRun.of(ROLLOUT, budget, DRAIN).facts(PodTerminating.class)).isEmpty();
    assertThat(ObservedRun.of(ROLLOUT, budget, ".api.strategy={}").service("api").minReady())
        .isEqualTo(3);
  }

  @Test
  void theTimeToRecoverFromABadVersionIncludesItsRollback() {
    ObservedRun run =
        ObservedRun.of(
"""
duration: 150s
workload: { clients: 1, rate: 10/s }
system:
  protocol: services
  config:
    services:
      api: { replicas: 4, startupTime: 8s, readinessProbe: { periodSeconds: 1 }, preStop: 3s }
faults:
  - { at: 10s, for: 60s, rollout: { target: api, errors: 30% } }
""");

    assertThat(run.failures().getLast()).isGreaterThan(75);
    assertThat(run.result().impacts().getFirst().recover().nanos() / 1e9)
        .isCloseTo(run.failures().getLast() - 10, within(1.5));
  }
}
