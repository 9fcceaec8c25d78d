package dev.faultline.protocols.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.disk.DiskSettings;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.orders.OrdersResult.Refused;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers die at every moment of an order, each half of a millisecond, and come back. */
class CrashTest {
  private static final double BEGIN = 9.75;
  private static final double END = 34;
  private static final double STEP = 0.5;

  @Test
  @DisplayName("an order that nobody refuses is completed, each step once")
  void forward() {
    assertThat(orders(SagaConfig.DEFAULT)).containsExactly(new Completed());
  }

  @Test
  @DisplayName("an order that is refused is undone, each step once")
  void backward() {
    SagaConfig config = ConfigOverrides.with(SagaConfig.DEFAULT, "steps", refusing("ship"));
    assertThat(orders(config)).containsExactly(new Refused("ship"));
  }

  @Test
  @DisplayName(
      "whatever a crash spares of the newest records, clients are answered, and all is quiet")
  void spared() {
    for (double time = BEGIN; time < END; time += STEP / 8) {
      SagaStory story =
          SagaStory.ofOne(SagaConfig.DEFAULT)
              .at(14.5, "c2", new Order("k3", "k4"))
              .disk(DiskSettings.DEFAULT)
              .begin();
      story.runUntil(time).crash("n1").runFor(100).restart("n1").runFor(5000);
      Map<String, Long> sent = story.sent();
      assertThat(story.runFor(1000).sent()).as("n1 died at %s", time).isEqualTo(sent);
      assertThat(story.answers())
          .as("n1 died at %s", time)
          .containsExactly(new Completed(), new Completed());
    }
  }

  @Test
  @DisplayName("whatever a crash spares, the client hears that its order is set aside")
  void sparedAside() {
    List<Step> steps = refusing("ship");
    steps.set(2, ConfigOverrides.with(steps.get(2), "undoFails", Optional.of(Share.ALL)));
    SagaConfig config = ConfigOverrides.with(SagaConfig.DEFAULT, "steps", steps);
    double aside = SagaStory.ofOne(config).begin().runFor(1000).times(SetAside.class).get(0) / 1e6;
    for (double time = aside - STEP; time < aside; time += STEP / 16) {
      SagaStory story = SagaStory.ofOne(config).disk(DiskSettings.DEFAULT).begin();
      story.runUntil(time).crash("n1").runFor(100).restart("n1").runFor(5000);
      assertThat(story.answers())
          .as("n1 died at %s", time)
          .containsExactly(new OrdersResult.SetAside("reserve"));
    }
  }

  @Test
  @DisplayName("a pivot that was told to refuse has timed out, whenever the orchestrator crashes")
  void pivotTimesOut() {
    // Both orders take one of three things; then each pivot waits for what the other has taken.
    SagaConfig chain = SagaStory.chain(2, 3);
    Step pivot = ConfigOverrides.with(chain.steps().getLast(), "undo", Optional.empty());
    List<Step> steps =
        List.of(chain.steps().getFirst(), ConfigOverrides.with(pivot, "at", "service1"));
    SagaConfig config =
        ConfigOverrides.with(ConfigOverrides.with(chain, "steps", steps), "initialBalance", 3L);
    double refusal = twoOrders(config).runFor(5000).times(Declined.class).getFirst() / 1e6;
    for (double time = refusal - 4; time < refusal + 4; time += STEP / 2) {
      SagaStory story = twoOrders(config).runUntil(time).crash("n1");
      story.runFor(100).restart("n1").runFor(5000);
      assertThat(story.answers())
          .as("n1 died at %s", time)
          .contains(new OrdersResult.TimedOut("s2"))
          .doesNotContain(new Refused("s2"));
    }
  }

  private static SagaStory twoOrders(SagaConfig config) {
    return SagaStory.ofOne(config).at(9, "c2", new Order("k1", "k2")).begin();
  }

  private static List<Step> refusing(String name) {
    List<Step> steps = new ArrayList<>(WorkflowDefinition.STEPS);
    steps.replaceAll(step ->
        step.name().equals(name)
            ? ConfigOverrides.with(step, "refuses", Optional.of(Share.ALL))
            : step);
    return steps;
  }

  /** Each server dies at each moment. */
  private static Set<OrdersResult> orders(SagaConfig config) {
    Set<OrdersResult> answers = new HashSet<>();
    for (String server : List.of("n1", "n2", "n3", "n4", "n5")) {
      for (double time = BEGIN; time < END; time += STEP) {
        String when = server + " died at " + time;
        SagaStory story = SagaStory.ofOne(config).begin().runUntil(time).crash(server);
        story.runFor(100).restart(server).runFor(5000);
        assertThat(story.violated()).as(when).isEmpty();
        assertThat(story.facts(Ended.class)).as(when).isNotEmpty();
        assertThat(steps(story.facts(CarriedOut.class))).as(when).doesNotHaveDuplicates();
        assertThat(story.facts(Undone.class).stream().map(Undone::step).distinct().count())
            .as(when)
            .isIn(0L, 3L);
        answers.addAll(story.answers());
      }
    }
    return answers;
  }

  /** A server that came back may tell the same line once more. */
  private static List<String> steps(List<CarriedOut> facts) {
    return facts.stream().distinct().map(CarriedOut::step).collect(Collectors.toList());
  }
}
