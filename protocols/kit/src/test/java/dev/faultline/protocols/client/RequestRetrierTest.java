package dev.faultline.protocols.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.FakeContext;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RequestRetrierTest {
  private final FakeContext<Record> context = new FakeContext<>("n1");
  private final List<String> asked = new ArrayList<>();
  private final RequestRetrier<String> retries =
      new RequestRetrier<>(context, "retry", DurationRange.parse("10ms..40ms"), asked::add);

  private void pass(long millis) {
    context.runFor(Duration.ofMillis(millis));
  }

  @Test
  @DisplayName("each pause is twice as long as the one before, up to the longest")
  void pauses() {
    retries.ask("a");
    List<Integer> counts = new ArrayList<>();
    for (int i = 0; i < 15; i++) {
      pass(10);
      counts.add(asked.size());
    }
    assertThat(counts).containsExactly(2, 2, 3, 3, 3, 3, 4, 4, 4, 4, 5, 5, 5, 5, 6);
  }

  @Test
  @DisplayName("nothing is asked for again once it was answered or given up")
  void stops() {
    retries.ask("a");
    retries.ask("b");
    retries.stop("a");
    retries.giveUp("b");
    pass(100);
    assertThat(asked).containsExactly("a", "b");
    assertThat(retries.size()).isZero();
  }

  @Test
  @DisplayName("where nobody answers, the requests of many are repeated one by one")
  void silence() {
    for (int i = 0; i < 100; i++) {
      retries.ask("a" + i);
    }
    asked.clear();
    pass(1000);
    assertThat(asked).hasSizeBetween(24, 28).startsWith("a0", "a1", "a2");
  }

  @Test
  @DisplayName("each answer pays for two more, so that a server that is back soon hears of all")
  void answers() {
    for (int i = 0; i < 100; i++) {
      retries.ask("a" + i);
    }
    pass(10);
    asked.clear();
    retries.stop("a50");
    retries.stop("a51");
    assertThat(asked).hasSize(4);
  }
}
