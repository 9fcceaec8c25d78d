package dev.faultline.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.FaultObservations;
import dev.faultline.history.FaultTimes;
import dev.faultline.metrics.Behaviour.Discarded;
import dev.faultline.metrics.Behaviour.Executed;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.GroupElection;
import dev.faultline.trace.Leadership;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SymptomCollectorTest {
  private static final long END = 10_000_000_000L;

  @Test
  void lossesInTheSameSlotAreAdded() {
    SymptomCollector collector =
        new SymptomCollector(
            new Period(0, END, END / 10),
            true,
            false,
            Optional.of(new ScriptedRun.DiscardedWrites(0)),
            new FaultTimes());
    collector.on(new Discarded(2), NodeId.of("n1"), END / 2);
    collector.on(new Discarded(3), NodeId.of("n2"), END / 2);

    assertThat(collector.measure(END).value(collector.lostWrites().name()).orElseThrow().amount())
        .isEqualTo(5);
  }

  @Test
  void aDuplicateInTheRecoveryCountsInTheLastSlotOfTheFaultPhase() {
    SymptomCollector collector =
        new SymptomCollector(
            new Period(0, END, END / 10), true, false, Optional.empty(), new FaultTimes());
    collector.on(new Executed(1), NodeId.of("n1"), 0);
    collector.on(new Executed(1), NodeId.of("n1"), 2 * END);

    assertThat(
            collector
                .measure(END)
                .details(FaultObservations.class)
                .orElseThrow()
                .executedTwice()
                .orElseThrow()
                .between(END / 2, END))
        .isOne();
  }

  @Test
  void everyDuplicateOfManyRequestsIsCounted() {
    SymptomCollector collector =
        new SymptomCollector(
            new Period(0, END, END / 10), false, false, Optional.empty(), new FaultTimes());
    for (int request = 0; request < 5_000; request++) {
      collector.on(new Executed(request), NodeId.of("n1"), request);
      collector.on(new Executed(request / 2), NodeId.of("n2"), request);
    }

    assertThat(
            collector
                .measure(END)
                .details(FaultObservations.class)
                .orElseThrow()
                .executedTwice()
                .orElseThrow()
                .total())
        .isEqualTo(2_500);
  }

  private record Stood() implements Candidacy {}

  private record Led(long term) implements Leadership {}

  private static SymptomCollector collector() {
    return new SymptomCollector(
        new Period(0, END, END / 10), true, false, Optional.empty(), new FaultTimes());
  }

  @Test
  void anElectionSuspectsTheLastLeaderOfItsGroupOnceInASlotOfTheFaultPhase() {
    NodeId n1 = NodeId.of("n1");
    NodeId n2 = NodeId.of("n2");
    NodeId n3 = NodeId.of("n3");
    List<NodeId> group = List.of(n1, n2);
    SymptomCollector collector = collector();
    assertThat(collector.suspicions()).isEmpty();

    collector.on(new GroupElection(group, false), n1, 0);
    collector.on(new GroupElection(group, true), n1, 1);
    collector.on(new Led(1), n3, 2);
    collector.on(new GroupElection(group, false), n1, 3);
    collector.on(new GroupElection(group, false), n2, 4);
    collector.on(new GroupElection(group, false), n2, 5);
    collector.on(new Stood(), n2, END - 1);
    collector.on(new GroupElection(group, false), n2, END);

    assertThat(collector.suspicions())
        .contains(
            List.of(
                new FaultObservations.Suspicion(4, n2, n1),
                new FaultObservations.Suspicion(END - 1, n2, n3)));
  }

  @Test
  void anotherCollectorCanSupplyTheTimesOfLostWrites() {
    SymptomCollector collector = collector();
    collector.useLossTimes(List.of(0L, END / 2, END / 2));

    FaultObservations.Counts lost =
        collector
            .measure(END)
            .details(FaultObservations.class)
            .orElseThrow()
            .writesLost()
            .orElseThrow();
    assertThat(lost.total()).isEqualTo(3);
    assertThat(lost.between(END / 2, END)).isEqualTo(2);
  }

  @Test
  void aRequestThatIsFirstExecutedInTheRecoveryPhaseIsNoDuplicate() {
    SymptomCollector collector = collector();
    collector.on(new Executed(1), NodeId.of("n1"), END);
    collector.on(new Executed(1), NodeId.of("n1"), END);

    assertThat(collector.executedTwice().orElseThrow().total()).isZero();
  }
}
