package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact.EndpointChanged;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import dev.faultline.protocols.services.ServicesFact.PrimaryPromoted;
import dev.faultline.protocols.services.ServicesFact.ProbeFailed;
import dev.faultline.protocols.services.ServicesFact.RolloutCompleted;
import dev.faultline.protocols.services.ServicesFact.RolloutStalled;
import dev.faultline.protocols.services.ServicesFact.RolloutStepped;
import dev.faultline.protocols.services.ServicesFact.Scaled;
import java.util.List;
import java.util.stream.IntStream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;

/** The rules of failover, rollouts and autoscaling that depend on what a controller has seen. */
class ControllerRulesTest {

  private static final String DATABASE =
      """
      duration: 100s
      recovery: false
      system:
        protocol: services
        config:
          services:
            db: { replicas: 3, database: { failover: 20s }, podAntiAffinity: kubernetes.io/hostname }
      workload: { clients: 1, rate: 5/s, timeout: 2s }
      """;

  private static final String API =
      """
      duration: 100s
      recovery: false
      system:
        protocol: services
        config:
          services:
            api: { replicas: 4, startupTime: 5s, readinessProbe: { periodSeconds: 1 } }
      workload: { clients: 1, rate: 5/s, timeout: 2s }
      faults: [{ at: 10s, rollout: { target: api } }]
      """;

  @Test
  void aPrimaryThatRespondsButIsNotReadyIsReplacedAfterTheFailoverTime() {
    ObservedRun run =
        ObservedRun.of(
            DATABASE,
            ".db.endpoints={ query: { cpu: 1ms } }",
            ".db.readinessProbe={ periodSeconds: 1, endpoint: query }",
            "faults=[{ at: 10s, slow: { target: db-1, factor: 2000x } }]");

    double promoted = run.timeOf(PrimaryPromoted.class);
    assertThat(promoted - run.timeOf(ProbeFailed.class)).isBetween(19.0, 21.2);
    assertThat(run.failures().getLast()).isLessThan(promoted + 2.2);
  }

  @Test
  void aStandbyThatHangsIsNotPromoted() {
    ObservedRun run =
        ObservedRun.of(DATABASE, "faults=[{ at: 10s, pause: { target: [db-1, db-2] } }]");

    assertThat(run.facts(PrimaryPromoted.class))
        .map(promoted -> promoted.pod().name())
        .containsExactly("db-3");
  }

  @Test
  void aRestartedControllerGivesAPrimaryThatIsNewToItTheFullFailoverTime() {
    // The primary db-1 is replaced by db-2, which is cut off from the controller for a while.
    ObservedRun run =
        ObservedRun.of(
            DATABASE,
            "duration=150s",
            "faults=[{ at: 5s, for: 30s, pause: { target: db-1 } }, { at: 50s, for: 5s, crash: { target: kube-controller-manager } }, "
                + "{ at: 50s, for: 50s, crash: { target: kube-apiserver } }, { at: 50s, for: 60s, partition: [[db-2], [kube-controller-manager]] }]");

    assertThat(run.facts(PrimaryPromoted.class))
        .map(each -> each.pod().name())
        .containsExactly("db-2");
  }

  @Test
  void aStepOfARolloutReportsThePodsThatAreReady() {
    ObservedRun run =
        ObservedRun.of(
            API,
            ".api.replicas=12",
            "system.config.cluster={ watchDelay: 2s }",
            "network.latency=100ms..300ms",
            "faults=[{ at: 10s, rollout: { target: api } }]");

    List<RolloutStepped> steps = run.facts(RolloutStepped.class);
    List<Double> times = run.times(RolloutStepped.class);
    List<Double> changes = run.times(EndpointChanged.class);
    List<EndpointChanged> endpoints = run.facts(EndpointChanged.class);
    assertThat(steps).hasSizeGreaterThan(3);
    for (int i = 0; i < steps.size(); i++) {
      double time = times.get(i);
      int ready =
          12
              + IntStream.range(0, changes.size())
                  .filter(change -> changes.get(change) <= time)
                  .map(change -> endpoints.get(change).describe().startsWith("added") ? 1 : -1)
                  .sum();
      assertThat(steps.get(i).ready()).as("at %ss", time).isEqualTo(ready);
    }
  }

  @Test
  void aRolloutIsNotBlamedForAFailureThatItsControllerHasNotSeen() {
    // The controller's step arrives 3s late, and the pods crash meanwhile.
    ObservedRun run =
        ObservedRun.of(
            API,
            "checks=[services]",
            "duration=30s",
            "faults=[{ at: 10s, rollout: { target: api } }, { at: 5s, network: { from: kube-controller-manager, latency: 3s } }, "
                + "{ at: 14s, kill: { target: api-1 } }]");

    assertThat(run.facts(RolloutStepped.class))
        .anyMatch(
            step -> step.terminatedReady() > 0 && step.ready() == 2 && step.lostUnseen() == 1);
  }

  @Test
  void aPodIsAvailableOnlyAfterMinReadySeconds() {
    ObservedRun run = ObservedRun.of(API, ".api.replicas=1", ".api.minReadySeconds=20");

    assertThat(run.timeOf(PodTerminating.class) - run.times(EndpointChanged.class).getFirst())
        .isCloseTo(20, within(0.3));
  }

  @Test
  void progressRestartsTheDeadline() {
    ObservedRun run =
        ObservedRun.of(
            API,
            ".api.progressDeadlineSeconds=10",
            ".api.strategy={ rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }");

    assertThat(run.timeOf(RolloutCompleted.class)).isGreaterThan(30);
    assertThat(run.facts(RolloutStalled.class)).isEmpty();
  }

  @Test
  void aPodThatBecomesAvailableIsProgress() {
    // The fourth pod finds no host.
    ObservedRun run =
        ObservedRun.of(
            API,
            ".api.podAntiAffinity=kubernetes.io/hostname",
            ".api.strategy={ type: Recreate }",
            ".api.minReadySeconds=8",
            ".api.progressDeadlineSeconds=20");

    assertThat(run.timeOf(RolloutStalled.class) - run.times(EndpointChanged.class).getLast())
        .isCloseTo(8 + 20, within(0.3));
  }

  @Test
  void aScalingThatWasNeverStoredDoesNotCountAgainstThePolicy() {
    ObservedRun run =
        ObservedRun.of(
            API,
            ".api.endpoints={ get: { wait: 1800ms } }",
            ".api.autoscaler={ maxReplicas: 20, busyThreads: 1, behavior: { scaleUp: { policies: [{ type: Pods, value: 1, periodSeconds: 600 }] } } }",
            "faults=[{ at: 1s, for: 59s, crash: { target: kube-apiserver } }]");

    assertThat(run.timeOf(Scaled.class)).isBetween(60.0, 76.0);
  }

  @Test
  void scalingDownRemovesTheStandbysBeforeThePrimary() {
    // The youngest pod, which is otherwise the first to go, becomes the primary.
    ObservedRun run =
        ObservedRun.of(
            DATABASE,
            "duration=400s",
            ".db.autoscaler={ maxReplicas: 3, busyThreads: 10 }",
            "faults=[{ at: 5s, for: 30s, pause: { target: [db-1, db-2] } }]");

    assertThat(run.facts(PodTerminating.class)).hasSize(2);
    assertThat(run.facts(PrimaryPromoted.class))
        .map(each -> each.pod().name())
        .containsExactly("db-3");
  }
}
