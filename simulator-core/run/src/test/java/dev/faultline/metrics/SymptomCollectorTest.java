package dev.faultline.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.LostWrites;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.Symptoms;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SymptomCollectorTest {
  private static final long END = 10_000_000_000L;

  record Executed(long requestKey) implements Effectuation {}

  record Discarded(long writes) implements Fact {}

  private static final class DiscardedWrites implements LostWrites {
    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Discarded.class);
    }

    @Override
    public long on(Fact fact, NodeId node) {
      return ((Discarded) fact).writes();
    }
  }

  @Test
  void lossesInTheSameSlotAreAdded() {
    SymptomCollector collector =
        new SymptomCollector(
            new Period(0, END, END / 10),
            true,
            false,
            Optional.of(new DiscardedWrites()),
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
                .details(Symptoms.class)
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
                .details(Symptoms.class)
                .orElseThrow()
                .executedTwice()
                .orElseThrow()
                .total())
        .isEqualTo(2_500);
  }
}
