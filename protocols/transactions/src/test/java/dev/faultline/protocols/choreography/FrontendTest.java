package dev.faultline.protocols.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.TestWorkflows;
import dev.faultline.protocols.choreography.ChoreographyFact.Heard;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the server of the first step, {@code n2}, reports and remembers about orders. */
class FrontendTest {
  private static final Txid ID = new Txid(1, 1);
  private static final ChoreographyConfig REFUSING =
      ChoreographyStory.with("ship", "refuses", Optional.of(Share.ALL));

  private static List<Long> gauge(ChoreographyStory story, String server, String name) {
    return story.facts(server, Count.class).stream()
        .filter(count -> count.level().equals(name))
        .map(Count::value)
        .toList();
  }

  private static ChoreographyConfig compacting(ChoreographyConfig config, int every) {
    return ConfigOverrides.with(config, "compactEvery", Optional.of(every));
  }

  @Test
  void gaugesFollowACompletedOrder() {
    ChoreographyStory story =
        ChoreographyStory.ofOne(ChoreographyConfig.DEFAULT).begin().runFor(5000);

    assertThat(gauge(story, "n2", "inFlight")).containsExactly(0L, 1L, 0L);
    assertThat(gauge(story, "n2", "completing")).containsExactly(0L, 1L, 0L);
    assertThat(gauge(story, "n3", "held")).containsExactly(0L, 2L, 0L);
    assertThat(story.facts(Heard.class))
        .map(Heard::event)
        .doesNotHaveAnyElementsOfTypes(Event.Late.class);
  }

  @Test
  void gaugesFollowACompensatedOrder() {
    ChoreographyStory story = ChoreographyStory.ofOne(REFUSING).begin().runFor(500);

    assertThat(gauge(story, "n2", "compensating")).containsExactly(0L, 1L, 0L);
    assertThat(gauge(story, "n2", "halfDone")).containsExactly(0L, 1L, 0L, 1L, 0L);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void aRestartRepeatsNothingOfAnEndedOrderButItsAnswer(int compactEvery) {
    ChoreographyStory story =
        ChoreographyStory.ofOne(compacting(ChoreographyConfig.DEFAULT, compactEvery))
            .at(100, "c2", new Order("k3", "k4"))
            .at(2000, "c2", new Order("k1", "k2"))
            .begin();
    story
        .lose(Answer.class, "n2", "c1")
        .runUntil(500)
        .crash("n2", "n3")
        .runFor(10)
        .restart("n2", "n3")
        .runUntil(3000);

    assertThat(story.facts(Recorded.class))
        .map(fact -> fact.id().number())
        .containsOnlyOnce(1L, 3L);
    assertThat(story.facts("n3", CarriedOut.class))
        .map(fact -> fact.shift().orElseThrow().left())
        .endsWith(96L);
    assertThat(story.violated()).isEmpty();
    assertThat(story.answers()).hasSize(3).containsOnly(new OrdersResult.Completed());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void anOrderStaysAsideAcrossARestartUntilItsOwnCustomerIsResumed(int compactEvery) {
    ChoreographyConfig stuck =
        ChoreographyStory.with(REFUSING, "charge", "undoFails", Optional.of(Share.ALL));
    ChoreographyStory story =
        ChoreographyStory.ofOne(compacting(stuck, compactEvery))
            .at(1000, "c2", new Resume("k2"))
            .at(1100, "c2", new Resume("k1"))
            .at(1101, "c3", new Resume("k1"))
            .begin();
    story.runUntil(500).crash("n2", "n3").runFor(10).restart("n2", "n3").runUntil(999);

    // The attempts fail after 0, 50 and 150 ms.
    assertThat(story.times(SetAside.class).getFirst() - story.times(CannotUndo.class).getFirst())
        .isBetween(150_000_000L, 160_000_000L);
    assertThat(story.facts(SetAside.class)).hasSize(2);
    assertThat(story.facts(Recorded.class)).hasSize(2);
    assertThat(gauge(story, "n3", "held")).containsExactly(0L, 2L, 2L);

    story.runFor(1000);
    assertThat(story.facts(Resumed.class)).containsExactly(new Resumed(ID));
    assertThat(story.facts(Ended.class)).containsExactly(new Ended(ID, false));
    assertThat(story.answers())
        .containsExactly(
            new OrdersResult.SetAside("charge"),
            new OrdersResult.Resumed(0),
            new OrdersResult.Resumed(1),
            new OrdersResult.Resumed(0));
  }

  @Test
  void aSnapshotKeepsTheOutboxAndTheWaitingClient() {
    ChoreographyStory story =
        ChoreographyStory.ofOne(compacting(ChoreographyConfig.DEFAULT, 1)).begin();
    story
        .await("n2", Recorded.class)
        .dropFrom("n2")
        .crash("n2")
        .runFor(10)
        .restart("n2")
        .runFor(200);

    assertThat(story.facts(Recorded.class)).containsOnly(new Recorded(ID));
    assertThat(story.answers()).containsExactly(new OrdersResult.Completed());
  }

  @Test
  void aLateChargeWaitsForReconciliationAcrossARestart() {
    ChoreographyConfig late =
        ChoreographyStory.with("charge", "duration", Optional.of(TestWorkflows.millis(1200)));
    late = ChoreographyStory.with(late, "charge", "cancellable", Optional.of(false));
    late =
        ChoreographyStory.with(
            late, "charge", "reconcileEvery", Optional.of(Duration.ofSeconds(2)));
    ChoreographyStory story = ChoreographyStory.ofOne(late).begin();
    story.runUntil(1500).crash("n3").runFor(10).restart("n3").runUntil(4000);

    assertThat(story.answers()).containsExactly(new OrdersResult.TimedOut("charge"));
    assertThat(gauge(story, "n3", "unmatched")).containsExactly(0L, 1L, 1L, 0L);
  }
}
