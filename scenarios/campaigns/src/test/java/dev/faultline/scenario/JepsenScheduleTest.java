package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.fault.JepsenPartitions;
import dev.faultline.fault.LinkEnd;
import dev.faultline.history.Operation;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The section {@code pacing} and the fault {@code partitionNemesis}. */
class JepsenScheduleTest {
  private static final long SECOND = 1_000_000_000;
  private static final String PACED =
      """
      duration: 10s
      system: { protocol: raft, nodes: 5 }
      workload: { service: kv, clients: 5 }
      pacing: { rate: 40/s }
      """;
  private static final String NEMESIS =
      "faults=[{ at: 0s, for: 9s, partitionNemesis: { interval: 200ms } }]";

  private static List<Long> starts(String... overrides) {
    return Scenarios.run(Scenarios.parse(PACED, overrides)).history().stream()
        .map(Operation::intended)
        .filter(time -> time >= SECOND && time < 10 * SECOND)
        .sorted()
        .toList();
  }

  @Test
  void operationsAreDueAtTheRateAndAtMostTwoMeanIntervalsApart() {
    List<Long> starts = starts();
    assertThat(starts.size()).isCloseTo(360, within(35));
    assertThat(IntStream.range(1, starts.size()).mapToLong(i -> starts.get(i) - starts.get(i - 1)))
        .allMatch(gap -> gap <= SECOND / 20 + 1_000);
  }

  @Test
  void busyClientsLowerTheRate() {
    assertThat(starts("workload.clients=1", "network.latency=25ms").size()).isBetween(60, 90);
  }

  @Test
  void aBurstStartsAtOneTime() {
    List<Long> starts = starts("pacing.burst=3", "workload.clients=20");
    assertThat((double) starts.size() / starts.stream().distinct().count()).isBetween(2.3, 3.7);
    assertThat(starts.size()).isCloseTo(360, within(100));
  }

  @Test
  void anOpenLoopIsWarnedAbout() {
    assertThat(
            ScenarioDiagnostics.of(Scenarios.parse(PACED), Scenarios.PROTOCOLS).stream()
                .map(Diagnostic::sentence)
                .toList())
        .isEmpty();
    assertThat(
            ScenarioDiagnostics.of(Scenarios.parse(PACED, "workload.rate=5/s"), Scenarios.PROTOCOLS)
                .stream()
                .map(Diagnostic::sentence)
                .toList())
        .singleElement()
        .asString()
        .startsWith("pacing has no effect");
  }

  @Test
  void partitionsAlternateWithPausesAndReplay() {
    Scenario scenario = Scenarios.parse(PACED, NEMESIS, "pacing.burst=2");
    RunResult run = Scenarios.run(scenario);
    List<FaultSpan> spans = run.faults();
    assertThat(spans).hasSizeBetween(15, 32);
    assertThat(spans.getFirst().from()).isZero();
    assertThat(spans.getLast().to()).isLessThanOrEqualTo(9 * SECOND);
    for (int i = 1; i < spans.size(); i++) {
      assertThat(spans.get(i).to() - spans.get(i).from()).isBetween(1L, 4 * SECOND / 10);
      assertThat(spans.get(i).from() - spans.get(i - 1).to()).isBetween(1L, 4 * SECOND / 10);
    }

    Scenario recording = scenario.recording(run, "test");
    assertThat(recording.faults()).allMatch(fault -> fault.effect() instanceof Effect.Partition);
    assertThat(Scenarios.run(recording).fingerprint()).isEqualTo(run.fingerprint());
  }

  @Test
  void aSingleServerCannotBePartitioned() {
    assertThat(Scenarios.run(Scenarios.parse(PACED, NEMESIS, "system.nodes=1")).computeIdleFaults())
        .map(IdleFault::why)
        .containsExactly("a partition needs at least two servers");
  }

  @Test
  void everyRoundCutsALinkOfTwoServers() {
    int now = Scenarios.run(Scenarios.parse(PACED, NEMESIS, "system.nodes=2")).faults().size();

    assertThat(now).isEqualTo(Scenarios.run(Scenarios.parse(PACED, NEMESIS)).faults().size());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 7, 25})
  void inARingEachServerHearsAMajorityOfItsOwn(int size) {
    List<NodeId> servers =
        IntStream.rangeClosed(1, size).mapToObj(i -> NodeId.of("n" + i)).toList();
    List<Cut> cuts = JepsenPartitions.MAJORITIES_RING.draw(servers, SeededRandom.of("ring", 1));
    assertThat(servers)
        .map(to -> servers.stream().filter(from -> !isCut(cuts, from, to)).toList())
        .doesNotHaveDuplicates()
        .allSatisfy(heard -> assertThat(heard.size()).isBetween(size / 2 + 1, size / 2 + 2));
  }

  private static boolean isCut(List<Cut> cuts, NodeId from, NodeId to) {
    return cuts.contains(new Cut.OneWay(LinkEnd.of(from), LinkEnd.of(to)))
        || (cuts.getFirst() instanceof Cut.Links(List<Cut.Link> links)
            && (links.contains(new Cut.Link(LinkEnd.of(from), LinkEnd.of(to)))
                || links.contains(new Cut.Link(LinkEnd.of(to), LinkEnd.of(from)))));
  }
}
