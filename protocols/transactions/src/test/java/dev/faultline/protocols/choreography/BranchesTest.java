package dev.faultline.protocols.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.orders.OrdersResult.Refused;
import dev.faultline.protocols.orders.OrdersResult.Resumed;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Customers pay while their goods are reserved. */
class BranchesTest {
  private static ChoreographyConfig refusing(String step) {
    return ChoreographyStory.with(
        ChoreographyStory.sideBySide(), step, "refuses", Optional.of(Share.ALL));
  }

  @Test
  @DisplayName("steps that do not wait for each other are done at the same time")
  void sideBySide() {
    ChoreographyStory story = ChoreographyStory.ofOne(ChoreographyStory.sideBySide()).begin();
    List<Long> times = story.runFor(500).times(CarriedOut.class);
    assertThat(times.get(1)).isEqualTo(times.get(2));
    assertThat(story.answers()).containsExactly(new Completed());
  }

  @Test
  @DisplayName("when one branch refuses, the other is undone before what both stood on")
  void oneRefuses() {
    ChoreographyStory story = ChoreographyStory.ofOne(refusing("charge")).begin().runFor(500);
    assertThat(story.steps(Undone.class)).containsExactly("reserve", "open");
    assertThat(story.violated()).isEmpty();
    assertThat(story.answers()).containsExactly(new Refused("charge"));
  }

  @Test
  @DisplayName("a step that hears of the refusal first is never done")
  void refusalComesFirst() {
    ChoreographyStory story = ChoreographyStory.ofOne(refusing("charge")).begin();
    story.lose(ChoreographyMessage.Deliver.class, "n1", "n4").runFor(500);
    assertThat(story.steps(CarriedOut.class)).containsExactly("open");
    assertThat(story.steps(Undone.class)).containsExactly("reserve", "open");
    assertThat(story.answers()).containsExactly(new Refused("charge"));
  }

  @Test
  @DisplayName("an order that nobody can undo is named, set aside, and resumed by whoever mends it")
  void setAside() {
    ChoreographyConfig stuck =
        ChoreographyStory.with(refusing("ship"), "charge", "undoFails", Optional.of(Share.ALL));
    ChoreographyStory story = ChoreographyStory.ofOne(stuck).at(2000, "c2", new Resume("k1"));
    story.begin().runUntil(1999);
    assertThat(story.facts(SetAside.class)).extracting(SetAside::step).containsExactly("charge");
    assertThat(story.steps(Undone.class)).containsExactly("reserve");
    story.runFor(1000);
    assertThat(story.steps(Undone.class)).containsExactly("reserve", "charge", "open");
    assertThat(story.violated()).isEmpty();
    assertThat(story.answers())
        .containsExactly(
            new dev.faultline.protocols.orders.OrdersResult.SetAside("charge"), new Resumed(1));
  }

  @Test
  void stepsAfterARefusedOneNeverStartedAndAreNotCompensated() {
    ChoreographyConfig config = ChoreographyStory.with("charge", "refuses", Optional.of(Share.ALL));

    assertThat(ChoreographyStory.ofOne(config).begin().runFor(500).steps(Undone.class))
        .containsExactly("open");
  }
}
