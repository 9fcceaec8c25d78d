package dev.faultline.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.trace.Effectuation;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Symptoms that show only in the recovery. */
class FaultObserverTest {
  private static final long END = 10_000_000_000L;

  record Executed(long requestKey) implements Effectuation {}

  @Test
  void aDuplicateInTheRecoveryCountsInTheLastSlotOfTheFaultPhase() {
    FaultObserver watch =
        new FaultObserver(new Period(0, END, END / 10), true, false, Optional.empty());
    watch.on(new Executed(1), NodeId.of("n1"), 0, 1);
    watch.on(new Executed(1), NodeId.of("n1"), 2 * END, 2);

    assertThat(watch.symptoms().executedTwice().orElseThrow().between(END / 2, END)).isOne();
  }

  @Test
  void everyDuplicateOfManyRequestsIsCounted() {
    FaultObserver watch =
        new FaultObserver(new Period(0, END, END / 10), false, false, Optional.empty());
    for (int request = 0; request < 5_000; request++) {
      watch.on(new Executed(request), NodeId.of("n1"), request, request);
      watch.on(new Executed(request / 2), NodeId.of("n2"), request, request);
    }

    assertThat(watch.symptoms().executedTwice().orElseThrow().total()).isEqualTo(2_500);
  }
}
