package dev.faultline.protocols.tcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.tcc.TccMessage.Confirm;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConfirmationTest {
  @Test
  @DisplayName("an order takes four messages for each service")
  void messages() {
    assertThat(TccStory.ofOne(TccConfig.DEFAULT).runFor(500).sent())
        .containsEntry("Try", 4L)
        .containsEntry("Reserved", 4L)
        .containsEntry("Confirm", 4L)
        .containsEntry("Confirmed", 4L)
        .containsEntry("Submit", 1L)
        .containsEntry("Answer", 1L)
        .hasSize(6);
  }

  @Test
  @DisplayName("an order is half done from the first service that confirms it to the last")
  void halfDone() {
    TccStory story = TccStory.ofOne(TccConfig.DEFAULT).delay(30, Confirm.class, "n1", "n4");
    story.runUntil(13.25);
    assertThat(story.level("n1", Gauge.COMPLETING)).isEqualTo(1);
    assertThat(story.level("n1", Gauge.HALF_DONE)).isZero();
    story.runUntil(40);
    assertThat(story.level("n1", Gauge.HALF_DONE)).isEqualTo(1);
    story.runUntil(50);
    assertThat(story.level("n1", Gauge.HALF_DONE)).isZero();
    assertThat(story.level("n1", Gauge.COMPLETING)).isZero();
  }
}
