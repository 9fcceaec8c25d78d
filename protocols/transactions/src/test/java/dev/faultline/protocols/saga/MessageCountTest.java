package dev.faultline.protocols.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.orders.OrdersResult.Refused;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** How much is done for an order, as the textbooks have it. */
class MessageCountTest {
  private static final int LENGTH = 6;

  @Test
  @DisplayName("when step k of n fails, k steps are asked for and k-1 undone")
  void failingAtEachStep() {
    for (int failing = 1; failing <= LENGTH; failing++) {
      SagaStory story = run(failing);
      Map<String, Long> sent = story.sent();
      assertThat(sent.get("Do")).as("step %s fails", failing).isEqualTo(failing);
      assertThat(sent.getOrDefault("Undo", 0L)).as("step %s fails", failing).isEqualTo(failing - 1);
      assertThat(story.answers()).containsExactly(new Refused("s" + failing));
    }
  }

  @Test
  @DisplayName("when nothing fails, each step is asked for once and settled once")
  void completed() {
    SagaStory story = run(LENGTH + 1);
    assertThat(story.sent())
        .containsEntry("Do", (long) LENGTH)
        .containsEntry("Done", (long) LENGTH)
        .containsEntry("Settle", (long) LENGTH)
        .doesNotContainKey("Undo");
    assertThat(story.answers()).containsExactly(new Completed());
  }

  private static SagaStory run(int failing) {
    SagaStory story =
        new SagaStory(1 + LENGTH, SagaStory.chain(LENGTH, failing))
            .at(9, "c1", new Order("k1", "k2"))
            .begin()
            .runFor(500);
    assertThat(story.violated()).isEmpty();
    return story;
  }
}
