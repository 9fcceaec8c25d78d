package dev.faultline.protocols.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MultiStepClientTest {
  private record Nothing() {}

  private final FakeContext<Nothing> context = new FakeContext<>("c1");
  private final Map<String, MultiStepOperation<String>> begun = new LinkedHashMap<>();
  private final List<Outcome<String>> told = new ArrayList<>();

  private final MultiStepClient<Nothing, String, String> client =
      new MultiStepClient<>(context) {
        @Override
        protected void run(String operation, MultiStepOperation<String> running) {
          begun.put(operation, running);
        }

        @Override
        public void start() {}

        @Override
        public void receive(NodeId from, Nothing message) {}

        @Override
        public Record view() {
          return new Nothing();
        }
      };

  @Test
  void whatWasGivenUpIsNeverAnsweredAndWhatWaitedForItNeverBegins() {
    List.of("first", "second", "third").forEach(operation -> client.invoke(operation, told::add));

    begun.get("first").succeed("late");
    begun.get("third").succeed("in time");

    assertThat(begun).containsOnlyKeys("first", "third");
    assertThat(told).containsExactly(new Outcome.Ok<>("in time"));
  }

  @Test
  void anOperationCleansUpAtItsTimeout() {
    List<String> cleared = new ArrayList<>();
    client.invoke("first", 1_000, told::add);
    begun.get("first").whenGivenUp(() -> cleared.add("first"));

    context.runFor(Duration.ofNanos(999));
    assertThat(cleared).isEmpty();
    context.runFor(Duration.ofNanos(1));
    client.invoke("second", 1_000, told::add);

    assertThat(cleared).containsExactly("first");
    assertThat(begun).containsOnlyKeys("first");
  }
}
