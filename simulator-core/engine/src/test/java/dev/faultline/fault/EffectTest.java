package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What can be asked of any effect is found in its components, wherever they are. */
class EffectTest {
  @Test
  @DisplayName("a rolling restart has a turn for each batch that starts while it lasts")
  void schedulesTurns() {
    var rolling =
        new Effect.RollingRestart(
            new Effect.Kill(new Target.All()), Duration.ofSeconds(1), Duration.ofSeconds(3), 2);
    List<NodeId> nodes = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
    var first =
        new Effect.RollingRestart.Turn(Duration.ZERO, Duration.ofSeconds(1), nodes.subList(0, 2));
    var second =
        new Effect.RollingRestart.Turn(
            Duration.ofSeconds(3), Duration.ofSeconds(4), nodes.subList(2, 3));

    assertThat(rolling.turns(nodes, Optional.empty())).containsExactly(first, second);
    assertThat(rolling.turns(nodes, Optional.of(Duration.ofMillis(3001))))
        .containsExactly(first, second);
    assertThat(rolling.turns(nodes, Optional.of(Duration.ofSeconds(3)))).containsExactly(first);
    assertThat(rolling.turns(nodes, Optional.of(Duration.ZERO))).containsExactly(first);
    assertThat(rolling.turns(List.of(), Optional.empty())).isEmpty();
  }

  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Target LEADER = new Target.Leader();
  private static final Target SECOND = new Target.Named(List.of(N2));

  @Test
  void anotherTargetLeavesTheRestAsItIs() {
    Duration by = Duration.ofMillis(3);
    assertThat(new Effect.Slow(LEADER, 2.5, by).aimedAt(SECOND))
        .isEqualTo(new Effect.Slow(SECOND, 2.5, by));
    assertThat(new Effect.Crash(LEADER, true).aimedAt(SECOND))
        .isEqualTo(new Effect.Crash(SECOND, true));
  }

  @Test
  void theTargetOfACutIsThatOfThePartition() {
    Effect isolation = new Effect.Partition(new Cut.Isolate(LEADER));
    assertThat(isolation.aim()).contains(LEADER);
    assertThat(isolation.aimedAt(SECOND)).isEqualTo(new Effect.Partition(new Cut.Isolate(SECOND)));
  }

  @Test
  void linksAreNoTarget() {
    Effect clog = new Effect.Clog(List.of(N1), List.of(N2));
    assertThat(clog.aim()).isEmpty();
    assertThat(clog.aimedAt(LEADER)).isEqualTo(clog);
  }

  @Test
  void nodesAreNamedAnywhere() {
    assertThat(new Effect.Clog(List.of(N1), List.of(N2)).named()).containsExactly(N1, N2);
    assertThat(new Effect.Order(new Ask.Replace(Optional.of(N1)), SECOND).named())
        .containsExactly(N1, N2);
    assertThat(new Effect.Partition(new Cut.Links(List.of(new Cut.Link(N2, N1)))).named())
        .containsExactly(N2, N1);
    assertThat(new Effect.Pause(LEADER).named()).isEmpty();
  }
}
