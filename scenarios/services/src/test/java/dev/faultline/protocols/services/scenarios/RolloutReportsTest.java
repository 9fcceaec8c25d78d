package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Problem;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.ClusterLog;
import dev.faultline.protocols.services.callgraph.ClusterLog.Binding;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the cluster's events say about the end of a rollout. */
class RolloutReportsTest {

  private static final String SCENARIO =
      """
      duration: 30s
      recovery: false
      system:
        protocol: services
        nodes: 3
        config:
          services:
            app: { replicas: 5 }
      workload: { clients: 1, rate: 1/s }
      faults: [{ at: 2s, rollout: { target: app } }]
      """;

  @Test
  void aRolloutThatEndsBeyondMaxSkewIsNamed() {
    List<Boolean> skewed =
        IntStream.rangeClosed(2, 12).mapToObj(RolloutReportsTest::endsSkewed).toList();

    assertThat(skewed).contains(true, false);
  }

  private static boolean endsSkewed(int replicas) {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ".app.replicas=" + replicas,
            ".app.topologySpreadConstraints=[{ topologyKey: kubernetes.io/hostname }]");
    ClusterLog log = CallGraphFigures.of(run.result().readings()).orElseThrow().cluster();
    List<String> hosts =
        log.bindings().stream()
            .filter(pod -> pod.to() == Long.MAX_VALUE)
            .map(Binding::host)
            .map(Object::toString)
            .toList();
    List<Integer> counts =
        IntStream.rangeClosed(1, 3)
            .mapToObj(host -> Collections.frequency(hosts, "h" + host))
            .sorted()
            .toList();
    boolean isSkewed = counts.getLast() - counts.getFirst() > 1;

    assertThat(
            run.clusterEvents()
                .contains(
                    "app is left with "
                        + counts.getFirst()
                        + " to "
                        + counts.getLast()
                        + " pods per host, beyond its maxSkew of 1"))
        .isEqualTo(isSkewed);
    return isSkewed;
  }

  @Test
  void aCanaryWithTooFewPodsNamesItsRealShare() {
    String steps = ".app.strategy.canary.steps=[{ setWeight: 20 }, { pause: {} }]";

    assertThat(ObservedRun.of(SCENARIO, steps, ".app.replicas=1").clusterEvents())
        .contains(
            "app has a canary with a weight of 20 %, but 1 of 2 pods, and so 50 % of the calls")
        .anyMatch(text -> text.contains("old pods that remain: app-1"));
    assertThat(ObservedRun.of(SCENARIO, steps).clusterEvents())
        .contains("app has a canary with a weight of 20 %");
  }

  @Test
  void theLimitForAStuckCanaryAllowsForItsPauses() {
    assertThat(problemOfCanary("20s").limit()).isEqualTo("< 24s");
    assertThat(problemOfCanary("60s").cause().orElseThrow()).contains("pauses alone take 60 s");
  }

  private static Problem problemOfCanary(String pause) {
    return ObservedRun.of(
            SCENARIO,
            ".app.strategy.canary.steps=[{ setWeight: 20 }, { pause: { duration: "
                + pause
                + " } }]",
            ".app.startupTime=1h",
            ".app.readinessProbe={}")
        .result()
        .measurements()
        .problems()
        .getFirst();
  }

  @Test
  void restartsThatTheFiguresDoNotCountAreListedApart() {
    ObservedRun run =
        ObservedRun.of(SCENARIO, "recovery=true", "faults=[{ at: 25s, kill: { target: app-1 } }]");

    assertThat(run.clusterEvents())
        .contains(
            "a container of app restarts", "in the recovery phase, a container of app restarts");
  }

  @Test
  void aCanaryNamesTheStablePodForWhichItWaits() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ".app.strategy.canary.steps=[{ setWeight: 20 }]",
            ".app.replicas=4",
            "faults=[{ at: 1s, kill: { target: app-1 } }, { at: 5s, rollout: { target: app } }]");

    assertThat(run.clusterEvents())
        .anyMatch(text -> text.endsWith("old pods that are not ready: app-1"));
  }
}
