package dev.faultline.protocols.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.orders.OrdersResult.Refused;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers die at every moment of an order, each half of a millisecond, and come back. */
class CrashTest {
  private static final double BEGIN = 9.75;
  private static final double END = 32;
  private static final double STEP = 0.5;

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3", "n4", "n5"})
  @DisplayName("an order that nobody refuses is completed, each step once")
  void forward(String server) {
    diesAtEachMoment(
        server,
        ChoreographyConfig.DEFAULT,
        new Completed(),
        List.of("open", "charge", "reserve", "ship", "close"),
        List.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3", "n4", "n5"})
  @DisplayName("an order that is refused is undone, each step once")
  void backward(String server) {
    diesAtEachMoment(
        server,
        ChoreographyStory.with("ship", "refuses", Optional.of(Share.ALL)),
        new Refused("ship"),
        List.of("open", "charge", "reserve"),
        List.of("reserve", "charge", "open"));
  }

  private static void diesAtEachMoment(
      String server,
      ChoreographyConfig config,
      OrdersResult answer,
      List<String> done,
      List<String> undone) {
    for (double time = BEGIN; time < END; time += STEP) {
      ChoreographyStory story = ChoreographyStory.ofOne(config).begin().runUntil(time);
      story.crash(server).runFor(100).restart(server).runFor(3000);
      String when = "died at " + time;
      assertThat(story.violated()).as(when).isEmpty();
      assertThat(story.steps(CarriedOut.class)).as(when).isEqualTo(done);
      assertThat(story.steps(Undone.class)).as(when).isEqualTo(undone);
      assertThat(story.facts(Ended.class)).as(when).isNotEmpty();
      assertThat(story.answers()).as(when).containsExactly(answer);
    }
  }
}
