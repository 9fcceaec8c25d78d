package dev.faultline.protocols.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.choreography.ChoreographyFact.Heard;
import dev.faultline.protocols.choreography.ChoreographyMessage.Deliver;
import dev.faultline.protocols.choreography.ChoreographyMessage.Delivered;
import dev.faultline.protocols.choreography.ChoreographyMessage.Publish;
import dev.faultline.protocols.choreography.ChoreographyMessage.Published;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.transactions.commitment.Txid;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Events arrive at least once, and count once. */
class DeliveryTest {
  private static final int STEPS = 5;
  private static final int OTHERS = 3;

  private final ChoreographyStory story =
      ChoreographyStory.ofOne(ChoreographyConfig.DEFAULT).begin();

  private void isDoneOnce() {
    story.runFor(1000);
    assertThat(story.steps(CarriedOut.class)).hasSize(STEPS);
    assertThat(story.violated()).isEmpty();
    assertThat(story.answers()).containsExactly(new Completed());
  }

  @Test
  @DisplayName("each server tells what comes of a message at once, and everybody else hears it")
  void calm() {
    isDoneOnce();
    assertThat(story.sent())
        .containsEntry("Publish", (long) STEPS)
        .containsEntry("Published", (long) STEPS)
        .containsEntry("Deliver", (long) STEPS * OTHERS)
        .containsEntry("Delivered", (long) STEPS * OTHERS);
  }

  @Test
  @DisplayName("an event that was lost on its way is told again")
  void lost() {
    story.lose(Publish.class, "n3", "n1").lose(Deliver.class, "n1", "n4");
    isDoneOnce();
  }

  @Test
  @DisplayName("an event whose receipt was lost comes again, and is recognised")
  void receiptLost() {
    story.lose(Published.class, "n1", "n3").lose(Delivered.class, "n3", "n1");
    isDoneOnce();
    Heard paid = new Heard(new Event.Done(new Txid(1, 1), "charge"));
    assertThat(story.facts("n1", Heard.class).stream().filter(paid::equals)).hasSize(2);
    assertThat(story.sent().get("Deliver")).isGreaterThan(STEPS * OTHERS);
  }
}
