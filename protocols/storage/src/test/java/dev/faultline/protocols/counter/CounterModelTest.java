package dev.faultline.protocols.counter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Linearizability;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.counter.CounterOperation.Count;
import dev.faultline.protocols.counter.CounterOperation.Increment;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class CounterModelTest {
  /** An increment of unknown outcome could lead to any count, also to 0 from -1. */
  @Test
  void aStaleReadOfTheInitialCountIsNotAppliedTwice() {
    List<Operation> history =
        List.of(
            operation(0, new Increment("k"), new Outcome.Ok<>(new CounterValue(1))),
            operation(1, new Increment("k"), new Outcome.Unknown<>()),
            operation(2, new Count("k"), new Outcome.Ok<>(new CounterValue(0))));

    var found = new Linearizability<>(new CounterModel()).check(history).counterexample();

    assertThat(found.orElseThrow().anomaly().orElseThrow().headline()).startsWith("Stale read: ");
  }

  private static Operation operation(int id, Record asked, Outcome<?> outcome) {
    long start = 10L * id;
    return new Operation(
        id, NodeId.of("c" + (id + 1)), id, asked, outcome, start, start, start + 5);
  }
}
