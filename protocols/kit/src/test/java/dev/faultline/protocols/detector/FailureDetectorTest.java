package dev.faultline.protocols.detector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
  private static final NodeId SECOND = NodeId.of("n2");
  private static final NodeId THIRD = NodeId.of("n3");
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final FakeContext<String> context = new FakeContext<>("n1");
  private final List<NodeId> dead = new ArrayList<>();
  private final FailureDetector detector =
      new FailureDetector(
          context,
          List.of(SECOND, THIRD),
          new Heartbeats(INTERVAL, Duration.ofMillis(250)),
          server -> context.send(server, "up"),
          dead::add);

  /** Heartbeats go by, in which some servers are heard. */
  private void beats(int count, NodeId... up) {
    for (int i = 0; i < count; i++) {
      context.pass(INTERVAL);
      List.of(up).forEach(detector::heard);
      context.timer("heartbeat").fire();
    }
  }

  @Test
  @DisplayName("who is silent for longer than the limit is dead, and dies once")
  void silence() {
    detector.start(true, () -> {});
    beats(5, SECOND);
    assertThat(dead).isEmpty();
    beats(5, SECOND);
    assertThat(dead).containsExactly(THIRD);
  }

  @Test
  @DisplayName("who came back can die again")
  void diesAgain() {
    detector.start(true, () -> {});
    beats(6, SECOND);
    beats(1, SECOND, THIRD);
    beats(6, SECOND);
    assertThat(dead).containsExactly(THIRD, THIRD);
  }

  @Test
  @DisplayName("who comes back listens, and says nothing until the others have missed it")
  void absence() {
    List<String> events = new ArrayList<>();
    detector.start(false, () -> events.add("appeared"));
    beats(6, SECOND);
    assertThat(context.takeSent()).isEmpty();
    assertThat(events).isEmpty();
    assertThat(detector.isPresent()).isFalse();
    assertThat(dead).isEmpty();
    assertThat(context.timer("absence").delayNanos()).isEqualTo(500_000_000L);

    context.timer("absence").fire();
    assertThat(dead).as("before any new work").containsExactly(THIRD);
    beats(1, SECOND);
    assertThat(events).containsExactly("appeared");
    assertThat(context.takeSent()).hasSize(2);
    assertThat(dead).containsExactly(THIRD);
  }

  @Test
  void nobodyIsTakenForDeadBetweenTwoHeartbeats() {
    assertThatThrownBy(() -> new Heartbeats(INTERVAL, INTERVAL))
        .hasMessage(
            "the failure timeout must be longer than the heartbeat interval, got 50ms and 50ms");
  }
}
