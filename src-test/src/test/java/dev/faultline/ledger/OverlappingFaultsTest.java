package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.check.Violation;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.simulation.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Of faults that overlap, each is charged with what it adds to those before it. */
@Tag("system")
class OverlappingFaultsTest {
  private static final String SHARDS =
      """
      duration: 12s
      system: { protocol: two-phase-commit, nodes: 5 }
      workload:
        clients: 8
        rate: 200/s
        timeout: 100ms
        open: unlimited
        keys: { count: 5000, distribution: uniform }
      """;

  private static final String CRASH = "{ at: 2s, for: 6s, crash: { target: n4 } }";
  private static final String PAUSE = "{ at: 3s, for: 7s, pause: { target: n4 } }";
  private static final String OTHER_CRASH = "{ at: 4s, for: 3s, crash: { target: n5 } }";

  private static List<OutageExtent> extents(String... faults) {
    RunResult result = Run.of(SHARDS, "faults=" + List.of(faults)).completed().result();
    return result.impacts().stream()
        .map(impact -> FaultImpactAnalysis.outage(impact, result.ending()).extent())
        .toList();
  }

  @Test
  void aCrashThatProlongsAnOutageIsChargedWithWhatItAdds() {
    String scenario =
        """
        seed: 2
        duration: 10s
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 4, rate: 50/s, timeout: 100ms, open: unlimited }
        faults: [{ at: 3s, for: 20ms, crash: { target: all } }%s]
        """;
    Run alone = Run.of(scenario.formatted(""));
    Run both = Run.of(scenario.formatted(", { at: 3030ms, for: 1s, crash: { target: n1 } }"));

    assertThat(both.json().at("/faults/0/lost").asLong())
        .isGreaterThan(10)
        .isEqualTo(alone.json().at("/faults/0/lost").asLong());
    List<FaultImpact> impacts = both.completed().result().impacts();
    long first = alone.completed().result().impacts().getFirst().outageNanos();
    long total =
        OutageExtent.of(
                both.completed().result().availability().outages(),
                both.completed().result().traffic().serviceLevels())
            .nanos();
    assertThat(total).isGreaterThan(first);
    assertThat(impacts).extracting(FaultImpact::outageNanos).containsExactly(first, total - first);
  }

  @Test
  void theOutageOfAnotherShardChangesNoEarlierFaultsFigures() {
    List<OutageExtent> earlier = extents(CRASH, PAUSE);

    List<OutageExtent> all = extents(CRASH, PAUSE, OTHER_CRASH);

    for (int i = 0; i < earlier.size(); i++) {
      assertThat(all.get(i).nanos()).isCloseTo(earlier.get(i).nanos(), withinPercentage(3));
      assertThat(all.get(i).share()).isCloseTo(earlier.get(i).share(), withinPercentage(3));
    }
    // Transactions on both shards were lost already.
    assertThat(all.getLast().nanos()).isBetween(2_900_000_000L, 3_200_000_000L);
    assertThat(all.getLast().share()).isBetween(0.25, earlier.getFirst().share() - 0.05);
  }

  @Test
  void aTotalOutageDuringThatOfAShardIsChargedWithTheRestOfTheLoad() {
    List<OutageExtent> extents = extents(CRASH, "{ at: 4s, for: 2s, crash: { target: servers } }");

    OutageExtent shard = extents.getFirst();
    OutageExtent total = extents.getLast();
    assertThat(shard.share()).isBetween(0.2, 0.6);
    assertThat(total.nanos()).isBetween(1_900_000_000L, 2_300_000_000L);
    assertThat(total.share()).isCloseTo(1 - shard.share(), withinPercentage(5));
  }

  @Test
  void theSummaryStatesTheWholeOfAnOutageThatTwoFaultsDivide() {
    Run run =
        Run.of(
            """
            seed: 2
            duration: 18s
            system: { protocol: raft, nodes: 3 }
            workload: { clients: 2, think: 20ms, timeout: 5s }
            faults:
              - { at: 2s, for: 6s, crash: { target: servers } }
              - { at: 3s, for: 11s, pause: { target: servers } }
            """);

    assertThat(run.completed().uncheckedProblems().headline()).contains("down for 12.");
  }

  @Test
  void theSuspicionOfALaterCrashDoesNotDetectAnEarlierFault() {
    String scenario =
        """
        duration: 14s
        system:
          protocol: services
          nodes: 2
          config:
            services:
              api: { replicas: 1, endpoints: { order: { cpu: 1ms } } }
              batch: { replicas: 1, readinessProbe: {} }
            ingress: { routes: { api/order: 100% } }
        workload: { clients: 4, rate: 100/s, timeout: 200ms, open: unlimited }
        checks: [{ timeToDetect: '< 3s' }]
        faults:
          - { at: 1s, for: 12s, network: { loss: 10% } }
          - { at: 3s, for: 6s, crash: { target: batch } }
        """;

    assertThat(Run.of(scenario).completed().result().violations())
        .singleElement()
        .extracting(Violation::message)
        .asString()
        .contains("the network fault", "no detection");
  }
}
