package dev.faultline.protocols.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersOperation.Resume;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** {@code s1}, then {@code s2} and {@code s3} side by side, then {@code s4}. */
class BranchesTest {
  private static SagaConfig diamond(String name, String setting, Optional<?> value) {
    SagaConfig chain = SagaStory.chain(4, 5);
    List<Step> steps = new ArrayList<>(chain.steps());
    steps.set(2, ConfigOverrides.with(steps.get(2), "after", Optional.of(List.of("s1"))));
    steps.set(3, ConfigOverrides.with(steps.get(3), "after", Optional.of(List.of("s2", "s3"))));
    steps.replaceAll(
        step -> step.name().equals(name) ? ConfigOverrides.with(step, setting, value) : step);
    return ConfigOverrides.with(chain, "steps", steps);
  }

  private static SagaStory run(SagaConfig config) {
    return new SagaStory(5, config).at(9, "c1", new Order("k1", "k2"));
  }

  @Test
  @DisplayName("steps that do not wait for each other are done at the same time")
  void sideBySide() {
    SagaStory story = run(diamond("s4", "refuses", Optional.empty())).begin().runFor(500);
    List<Long> times = story.times(CarriedOut.class);
    assertThat(times.get(1)).isEqualTo(times.get(2));
    assertThat(story.answers()).containsExactly(new OrdersResult.Completed());
  }

  @Test
  @DisplayName("each branch is undone from its end, and what was before them at last")
  void undone() {
    SagaStory story = run(diamond("s4", "refuses", Optional.of(Share.ALL))).begin().runFor(500);
    assertThat(story.facts(Undone.class).stream().map(Undone::step))
        .hasSize(3)
        .endsWith("s1")
        .contains("s2", "s3");
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a step that takes too long is undone too, for nobody knows whether it was done")
  void timeLimit() {
    SagaConfig config = diamond("s3", "within", Optional.of(Duration.ofMillis(30)));
    SagaStory story = run(config).begin().runUntil(9.5).crash("n4").runFor(100).restart("n4");
    story.runFor(1000);
    assertThat(story.facts("n4", CarriedOut.class)).isEmpty();
    assertThat(story.facts(Undone.class).stream().map(Undone::step))
        .containsExactlyInAnyOrder("s2", "s3", "s1");
    assertThat(story.answers()).containsExactly(new OrdersResult.TimedOut("s3"));
  }

  @Test
  @DisplayName("orders whose pivots wait for what the other has taken do not wait for ever")
  void waitingForEachOther() {
    SagaConfig chain = SagaStory.chain(2, 3);
    Step pivot = ConfigOverrides.with(chain.steps().getLast(), "undo", Optional.empty());
    List<Step> steps =
        List.of(chain.steps().getFirst(), ConfigOverrides.with(pivot, "at", "service1"));
    SagaConfig config =
        ConfigOverrides.with(ConfigOverrides.with(chain, "steps", steps), "initialBalance", 3L);
    SagaStory story = run(config).at(9, "c2", new Order("k1", "k2")).begin().runFor(100);
    assertThat(story.facts(CarriedOut.class)).extracting(CarriedOut::step).containsOnly("s1");
    story.runFor(5000);
    assertThat(story.facts(Ended.class)).hasSize(2);
    assertThat(story.answers()).hasSize(2);
  }

  @Test
  @DisplayName("an order that nobody can undo is named, set aside, and resumed by whoever mends it")
  void setAside() {
    SagaConfig refusing = diamond("s4", "refuses", Optional.of(Share.ALL));
    List<Step> steps = new ArrayList<>(refusing.steps());
    steps.set(1, ConfigOverrides.with(steps.get(1), "undoFails", Optional.of(Share.ALL)));
    SagaStory story =
        run(ConfigOverrides.with(refusing, "steps", steps))
            .at(2000, "c2", new Resume("k1"))
            .begin();
    story.runUntil(1999);
    assertThat(story.facts(SetAside.class)).extracting(SetAside::step).containsExactly("s2");
    assertThat(story.facts(Undone.class)).extracting(Undone::step).containsExactly("s3");
    story.runFor(1000);
    assertThat(story.facts(Undone.class))
        .extracting(Undone::step)
        .containsExactly("s3", "s2", "s1");
    assertThat(story.answers())
        .containsExactly(new OrdersResult.SetAside("s2"), new OrdersResult.Resumed(1));
  }
}
