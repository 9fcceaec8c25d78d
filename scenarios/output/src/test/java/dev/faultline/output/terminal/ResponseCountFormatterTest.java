package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Counted;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.RunMeasurements;
import dev.faultline.metrics.ClientStatistics;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ResponseCountFormatterTest {
  private record Wish() {}

  private record Told(String countedAs) implements Counted {}

  private static Operation answered(long completed, Record result) {
    NodeId client = NodeId.of("c1");
    return new Operation(
        completed, client, 1, new Wish(), new Outcome.Ok<>(result), 0, 0, completed);
  }

  private static Optional<String> told(List<Operation> history, long until) {
    return ResponseCountFormatter.of(
        ClientStatistics.of(history, RunMeasurements.NONE, until, until).answers());
  }

  @Test
  @DisplayName("answers are counted by kind, the most frequent first, also those that come late")
  void counts() {
    List<Operation> history = new ArrayList<>();
    history.add(answered(1, new Told("refused")));
    history.add(answered(2, new Told("completed")));
    history.add(answered(3, new Told("completed")));
    history.add(answered(9, new Told("refused")));
    history.add(answered(9, new Told("refused")));
    assertThat(told(history, 5)).contains("3 refused · 2 completed");
  }

  @Test
  @DisplayName("where every answer is what the client wanted, there is nothing to say")
  void none() {
    assertThat(told(List.of(answered(1, new Wish())), 5)).isEmpty();
  }
}
