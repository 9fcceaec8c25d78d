package dev.faultline.protocols.tcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.orders.OrdersResult.Completed;
import dev.faultline.protocols.orders.OrdersResult.Refused;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.Share;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers die at every moment of an order, each half of a millisecond, and come back. */
class CrashTest {
  private static final List<String> SERVERS = List.of("n1", "n2", "n3", "n4", "n5");
  private static final double BEGIN = 9.75;
  private static final double END = 18;
  private static final double STEP = 0.5;

  @Test
  @DisplayName("an order that nobody refuses is confirmed by all services, once")
  void confirmed() {
    assertThat(answers(TccConfig.DEFAULT, 4)).containsExactly(new Completed());
  }

  @Test
  @DisplayName("the same holds with a snapshot after every record")
  void compacted() {
    assertThat(answers(ConfigOverrides.with(TccConfig.DEFAULT, "compactEvery", Optional.of(1)), 4))
        .containsExactly(new Completed());
  }

  @Test
  @DisplayName("of an order that one service refuses, nothing is left")
  void cancelled() {
    List<Step> steps = new ArrayList<>(WorkflowDefinition.AT_ONCE);
    steps.set(3, ConfigOverrides.with(steps.get(3), "refuses", Optional.of(Share.ALL)));
    assertThat(answers(ConfigOverrides.with(TccConfig.DEFAULT, "steps", steps), 0))
        .containsExactly(new Refused("ship"));
  }

  /** A server that came back may tell once more what it confirmed. */
  private static Set<Object> answers(TccConfig config, int confirmed) {
    Set<Object> answers = new HashSet<>();
    for (String server : SERVERS) {
      for (double time = BEGIN; time < END; time += STEP) {
        String when = server + " died at " + time;
        TccStory story = TccStory.ofOne(config).runUntil(time).crash(server);
        story.runFor(100).restart(server).runFor(5000);
        assertThat(story.violated()).as(when).isEmpty();
        assertThat(SERVERS).as(when).allMatch(each -> story.level(each, Gauge.HELD) == 0);
        assertThat(new HashSet<>(story.facts(TccFact.Confirmed.class))).as(when).hasSize(confirmed);
        answers.addAll(story.answers());
      }
    }
    return answers;
  }
}
