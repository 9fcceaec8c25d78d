package dev.faultline.protocols.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.orders.OrdersResult.TimedOut;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A service is down for longer than anybody has patience. */
class TimeLimitTest {
  private static final double LONGER = 1500;

  private static ChoreographyStory without(String server, double from, ChoreographyConfig config) {
    ChoreographyStory story = ChoreographyStory.ofOne(config).begin().runUntil(from).crash(server);
    return story.runFor(LONGER).restart(server).runFor(3000);
  }

  @Test
  @DisplayName("the service of the pivot gives the order up, and what was done is undone")
  void givenUp() {
    ChoreographyStory story = without("n4", 11, ChoreographyConfig.DEFAULT);
    assertThat(story.steps(Declined.class)).containsExactly("ship");
    assertThat(story.steps(Undone.class)).containsExactly("reserve", "charge", "open");
    assertThat(story.violated()).isEmpty();
    assertThat(story.answers()).containsExactly(new TimedOut("reserve"));
  }

  @Test
  @DisplayName("whoever has done the pivot does not give the order up any more")
  void decided() {
    ChoreographyStory story =
        ChoreographyStory.ofOne(ChoreographyConfig.DEFAULT).begin().await("n4", CarriedOut.class);
    story.await("n5", CarriedOut.class).crash("n5").runFor(LONGER).restart("n5").runFor(3000);
    assertThat(story.steps(Undone.class)).isEmpty();
    assertThat(story.violated()).isEmpty();
    assertThat(story.answers()).containsExactly(new Completed());
  }

  @Test
  @DisplayName("without a pivot, home gives the order up")
  void withoutPivot() {
    ChoreographyStory story = without("n5", 11, ChoreographyStory.withoutPivot());
    assertThat(story.steps(Declined.class)).isEmpty();
    assertThat(story.steps(Undone.class)).containsExactly("ship", "reserve", "charge", "open");
    assertThat(story.violated()).isEmpty();
    assertThat(story.answers()).containsExactly(new TimedOut("ship"));
  }
}
