package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** StatefulSets, canaries, anti-affinity across services, and the cluster autoscaler. */
class WorkloadKindsTest {

  private static final String SCENARIO =
      """
      duration: 2m
      recovery: false
      system:
        protocol: services
        nodes: 4
        config:
          services:
            api: { replicas: 1, preStop: 3s, tolerationSeconds: 0 }
      network: { zones: [a, b], latency: 1ms }
      workload: { clients: 1, rate: 1/s }
      checks: [services]
      """;

  private static final String TWO_STEPS =
      "steps: [{ setWeight: 10 }, { pause: { duration: 30s } }, { setWeight: 50 }, { pause: { duration: 20s } }]";

  private static List<NodeId> hosts(ObservedRun run) {
    return run.facts(ServicesFact.PodScheduled.class).stream()
        .map(ServicesFact.PodScheduled::host)
        .toList();
  }

  @Test
  void aStatefulSetsPodOnADeadHostIsNotReplaced() {
    String crash = "faults=[{ at: 1s, crash: { target: a } }]";
    ObservedRun deployment = ObservedRun.of(SCENARIO, crash, ".api.replicas=2");
    ObservedRun set =
        ObservedRun.of(SCENARIO, crash, ".api.replicas=2", ".api.statefulSet={ volume: none }");

    assertThat(hosts(deployment)).hasSize(1);
    assertThat(set.times(ServicesFact.PodTerminating.class)).hasSize(1);
    assertThat(hosts(set)).isEmpty();
  }

  @Test
  void aVolumeKeepsTheReplacementInItsZone() {
    String drain = "faults=[{ at: 1s, for: 60s, drain: { target: a } }]";
    ObservedRun zonal = ObservedRun.of(SCENARIO, drain, ".api.replicas=2", ".api.statefulSet=true");
    ObservedRun none =
        ObservedRun.of(SCENARIO, drain, ".api.replicas=2", ".api.statefulSet.volume=none");

    assertThat(zonal.timeOf(ServicesFact.PodScheduled.class)).isGreaterThan(61);
    assertThat(hosts(zonal)).isSubsetOf(NodeId.of("h1"), NodeId.of("h3"));
    assertThat(none.timeOf(ServicesFact.PodScheduled.class)).isBetween(4.0, 6.0);
  }

  @Test
  void aStatefulSetRollsOutOnePodAtATimeFromTheHighestOrdinalAndRollsBack() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ".api.replicas=3",
            ".api.statefulSet=true",
            ".api.readinessProbe.periodSeconds=1",
            "faults=[{ at: 1s, rollout: { target: api } }, { at: 40s, for: 30s, rollout: { target: api, neverReady: true } }]");

    assertThat(run.facts(ServicesFact.PodTerminating.class))
        .extracting(fact -> fact.pod().name())
        .containsExactly("api-3", "api-2", "api-1", "api-4", "api-7");
    assertThat(run.service("api").minReady()).isEqualTo(2);
    assertThat(run.service("api").maxReady()).isEqualTo(3);
    assertThat(run.times(ServicesFact.RolloutCompleted.class)).hasSize(2);
  }

  @Test
  void antiAffinityBindsBothServicesThoughOnlyOneDeclaresIt() {
    for (String declaring :
        List.of(
            ".api.podAntiAffinityTerms=[{ topologyKey: topology.kubernetes.io/zone, services: [other] }]",
            ".other.podAntiAffinityTerms=[{ topologyKey: topology.kubernetes.io/zone, services: [api] }]")) {
      ObservedRun run =
          ObservedRun.of(
              SCENARIO,
              "duration=5s",
              ".other={ replicas: 2, podAntiAffinity: topology.kubernetes.io/zone }",
              declaring);

      assertThat(run.service("other").maxReady()).isEqualTo(1);
    }
  }

  private static double shareLost(ObservedRun run, int from, int to) {
    return (double) run.failures().stream().filter(time -> time >= from && time < to).count()
        / (20.0 * (to - from));
  }

  @Test
  void aCanaryGetsTheShareOfItsPodsOrWithARouterExactlyItsWeight() {
    Function<Boolean, ObservedRun> run =
        isRouted ->
            ObservedRun.of(
                SCENARIO,
                "duration=70s",
                "workload.rate=20/s",
                ".api.replicas=2",
                ".api.strategy.canary={ trafficRouting: " + isRouted + ", " + TWO_STEPS + " }",
                "faults=[{ at: 1s, for: 50s, rollout: { target: api, errors: 100% } }]");
    ObservedRun byPods = run.apply(false);
    ObservedRun routed = run.apply(true);

    assertThat(shareLost(byPods, 6, 31)).isCloseTo(1.0 / 3, within(0.09));
    assertThat(shareLost(routed, 6, 31)).isCloseTo(0.1, within(0.05));
    assertThat(shareLost(routed, 37, 51)).isCloseTo(0.5, within(0.14));
    assertThat(routed.failures().getLast()).isLessThan(54);
    assertThat(byPods.failures().getLast()).isLessThan(58);
  }

  @Test
  void aRoutedCanaryRoundsItsPodsUpAndKeepsAllStablePods() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            "duration=20s",
            ".api.replicas=5",
            ".api.strategy.canary={ trafficRouting: true, steps: [{ setWeight: 25 }, { pause: {} }] }",
            "faults=[{ at: 1s, rollout: { target: api } }]");

    assertThat(hosts(run)).as("a quarter of 5 pods").hasSize(2);
    assertThat(run.times(ServicesFact.PodTerminating.class)).isEmpty();
  }

  @Test
  void aSecondRoutedCanaryGetsItsWeightDespiteKeptConnections() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            "duration=90s",
            "workload.rate=20/s",
            "system.config.ingress={ via: kube-proxy, edges: { api: { keepAlive: true } } }",
            ".api.strategy.canary={ trafficRouting: true, steps: [{ setWeight: 25 }, { pause: { duration: 20s } }] }",
            "faults=[{ at: 1s, rollout: { target: api } }, { at: 70s, rollout: { target: api, errors: 100% } }]");

    assertThat(shareLost(run, 75, 89)).isCloseTo(0.25, within(0.11));
  }

  @Test
  void aHealthyCanaryCompletesAfterItsPausesWithoutLoss() {
    for (boolean isRouted : List.of(false, true)) {
      ObservedRun run =
          ObservedRun.of(
              SCENARIO,
              "workload.rate=5/s",
              ".api.replicas=5",
              ".api.progressDeadlineSeconds=10",
              ".api.strategy.canary={ trafficRouting: " + isRouted + ", " + TWO_STEPS + " }",
              "faults=[{ at: 1s, rollout: { target: api } }]");

      assertThat(run.timeOf(ServicesFact.RolloutCompleted.class) - (isRouted ? 30 : 0))
          .isBetween(51.0, 60.0);
      assertThat(run.times(ServicesFact.RolloutStalled.class)).isEmpty();
      assertThat(run.failures()).isEmpty();
    }
  }

  @Test
  void aPauseWithoutADurationHoldsTheRollout() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ".api.strategy.canary.steps=[{ setWeight: 20 }, { pause: {} }]",
            "faults=[{ at: 1s, rollout: { target: api } }]");

    assertThat(run.clusterEvents())
        .anyMatch(text -> text.contains("the canary is paused at step 2 of 2"));
  }

  /** The fault ends after the promotion, while the old pods are still kept. */
  @Test
  void aRollbackOfAPromotedCanarySkipsTheSteps() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            "duration=50s",
            "workload.rate=20/s",
            ".api.strategy.canary={ trafficRouting: true, steps: [{ setWeight: 50 }, { pause: { duration: 10s } }] }",
            "faults=[{ at: 1s, for: 25s, rollout: { target: api, errors: 100% } }]");

    assertThat(shareLost(run, 18, 26)).isGreaterThan(0.75);
    assertThat(run.failures().getLast()).isLessThan(30);
  }

  @Test
  void theClusterAutoscalerAddsAHostForAPendingPodAndRemovesItWhenUnneeded() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            "duration=4m",
            ".api.resources.requests.cpu=3",
            "faults=[{ at: 1s, rollout: { target: api } }]",
            "system.config.cluster.autoscaler={ provisioningTime: 60s, scaleDownUnneededTime: 30s, scaleDownDelayAfterAdd: 0s }");

    assertThat(run.timeOf(ServicesFact.PodScheduled.class)).isBetween(61.0, 72.0);
    assertThat(run.clusterEvents())
        .filteredOn(text -> text.contains("the cluster"))
        .containsExactly("h2 (b) joins the cluster", "h1 (a) is removed from the cluster");
    assertThat(run.failures()).isEmpty();
  }

  /** At 60 s, a rollout moves the only pod to a new host, and leaves h1 empty. */
  private static List<String> removals(String duration, String requests) {
    return ObservedRun.of(
            SCENARIO,
            "duration=" + duration,
            ".api.resources.requests=" + requests,
            "faults=[{ at: 60s, rollout: { target: api } }]",
            "system.config.cluster.autoscaler={ provisioningTime: 10s, scaleDownUnneededTime: 10s, scaleDownDelayAfterAdd: 70s }")
        .clusterEvents()
        .stream()
        .filter(text -> text.contains("is removed"))
        .toList();
  }

  @Test
  void theClusterAutoscalerRemovesNoHostSoonAfterItHasAddedOne() {
    assertThat(removals("125s", "{ cpu: 3 }")).isEmpty();
    assertThat(removals("160s", "{ cpu: 3 }")).hasSize(1);
  }

  @Test
  void theClusterAutoscalerKeepsAHostWhoseMemoryIsInUse() {
    assertThat(removals("160s", "{ cpu: 100m, memory: 12Gi }"))
        .containsExactly("h1 (a) is removed from the cluster");
  }

  @Test
  void theClusterAutoscalerStopsWhileOver45PercentOfTheHostsAreDown() {
    Function<String, List<NodeId>> replacements =
        down ->
            hosts(
                ObservedRun.of(
                    SCENARIO,
                    "system.nodes=12",
                    "system.config.cluster.autoscaler.provisioningTime=10s",
                    ".api.replicas=10",
                    ".api.resources.requests.cpu=3",
                    "faults=[{ at: 1s, crash: { target: " + down + " } }]"));

    assertThat(replacements.apply("[h1, h2, h3, h4]")).hasSize(2);
    assertThat(replacements.apply("[h1, h2, h3, h4, h5]")).isEmpty();
  }

  @Test
  void theLogSaysWhatTheClusterAutoscalerEvictsAndWhichBudgetKeepsAHost() {
    Function<String, List<String>> log =
        budget ->
            ObservedRun.of(
                    SCENARIO,
                    ".api={ replicas: 2, resources: { requests: { cpu: 1 } }, disruptionBudget: { minAvailable: 2 } }",
                    ".filler={ replicas: 4, resources: { requests: { cpu: 1 } }, autoscaler: { maxReplicas: 4, minReplicas: 1, cpuUtilization: 70, behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } } }",
                    ".filler.disruptionBudget.minAvailable=" + budget,
                    "system.config.cluster.autoscaler={ scaleDownUnneededTime: 10s, scaleDownDelayAfterAdd: 0s, scaleDownUtilizationThreshold: 90% }")
                .clusterEvents();

    assertThat(log.apply("0"))
        .anyMatch(text -> text.contains("the cluster autoscaler evicts filler-"));
    assertThat(log.apply("1"))
        .anyMatch(text -> text.contains("a disruption budget blocks the eviction of filler-"))
        .noneMatch(text -> text.contains("evicts"));
  }

  @Test
  void theLogSaysThatTheAutoscalerIgnoresNewPodsThatAreNotReady() {
    String[] overloaded = {
      ".api={ replicas: 2, threads: 1, resources: { requests: { cpu: 100m } }, readinessProbe: { endpoint: work, periodSeconds: 2 }, autoscaler: { minReplicas: 2, maxReplicas: 4, cpuUtilization: 25 }, endpoints: { work: { cpu: 500ms } } }",
      "workload={ clients: 1, arrivals: { curve: [{ at: 0s, rate: 0/s }, { at: 12s, rate: 0/s }, { at: 12s, rate: 50/s }, { at: 18s, rate: 50/s }, { at: 18s, rate: 0/s }] } }",
      "faults=[{ at: 1s, rollout: { target: api } }]"
    };

    assertThat(ObservedRun.of(SCENARIO, overloaded).clusterEvents())
        .anyMatch(text -> text.contains("is not scaled up"));
    overloaded[2] = "faults=[]";
    assertThat(ObservedRun.of(SCENARIO, overloaded).clusterEvents())
        .noneMatch(text -> text.contains("is not scaled up"));
  }

  @Test
  void theClusterAutoscalerAddsNoHostThatIsDownOrThatAVolumeCannotReach() {
    String scaler = "system.config.cluster.autoscaler={ minNodes: 2, provisioningTime: 10s }";
    String[] full = {".api.replicas=2", ".api.resources.requests.cpu=3"};
    ObservedRun crashed =
        ObservedRun.of(
            SCENARIO, scaler, full[0], full[1], "faults=[{ at: 1s, crash: { target: a } }]");
    ObservedRun zonal =
        ObservedRun.of(
            SCENARIO,
            scaler,
            full[0],
            full[1],
            ".api.statefulSet=true",
            "faults=[{ at: 1s, drain: { target: h2 } }]");

    assertThat(hosts(crashed)).containsExactly(NodeId.of("h4"));
    assertThat(hosts(zonal)).containsExactly(NodeId.of("h4"));
  }

  @Test
  void aZoneThatIsCutOffFromMostHostsLosesTheControlPlane() {
    String cut = "faults=[{ at: 1s, partition: [[a], [b, c]] }]";

    assertThat(
            ObservedRun.of(SCENARIO, "system.nodes=3", "network.zones=[a, b, c]", cut)
                .facts(ServicesFact.HostNotReady.class))
        .containsExactly(new ServicesFact.HostNotReady(NodeId.of("h1")));
  }

  private static ObservedRun partitioned(String groups) {
    return ObservedRun.of(
        SCENARIO,
        "duration=80s",
        "system.nodes=3",
        "network.zones=[a, b, c]",
        ".api.replicas=3",
        "workload={ clients: 3, rate: 6/s, timeout: 1s }",
        "faults=[{ at: 1s, partition: " + groups + " }]");
  }

  @Test
  void theIngressIsOnTheSideOfTheControlPlaneUnlessAGroupNamesIt() {
    for (String groups : List.of("[[a], [b, c]]", "[[h1], [h2, h3]]")) {
      assertThat(partitioned(groups).settledFailures())
          .as(groups)
          .hasSizeBetween(60, 140)
          .allMatch(time -> time < 60);
    }
    assertThat(partitioned("[[a, c1], [b, c]]").settledFailures().getLast()).isGreaterThan(70);
  }

  @Test
  void theControlPlaneFollowsAnApiServerThatAGroupNames() {
    assertThat(partitioned("[[a, kube-apiserver], [b, c]]").facts(ServicesFact.HostNotReady.class))
        .extracting(fact -> fact.host().name())
        .containsExactlyInAnyOrder("h2", "h3");
  }

  @Test
  void hostsThatAllLoseTheApiServerAreMarkedAndGetNoRequests() {
    ObservedRun run = partitioned("[[hosts], [kube-apiserver]]");

    assertThat(run.facts(ServicesFact.HostNotReady.class)).hasSize(3);
    assertThat(run.settledFailures()).hasSizeGreaterThan(60).allMatch(time -> time > 30);
  }

  @Test
  void theControlPlaneFollowsAnApiServerThatIsApartFromDividedHosts() {
    assertThat(
            partitioned("[[a], [b, c], [kube-apiserver]]").facts(ServicesFact.HostNotReady.class))
        .hasSize(3);
  }
}
