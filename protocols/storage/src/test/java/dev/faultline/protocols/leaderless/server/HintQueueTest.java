package dev.faultline.protocols.leaderless.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Topology;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.data.Hint;
import dev.faultline.protocols.leaderless.data.Row;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.protocols.leaderless.ring.TokenRing;
import dev.faultline.values.NodeId;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HintQueueTest {
  private static final TokenRing WITH_TARGET = ring("n1", "n2", "n3");
  private static final TokenRing WITHOUT_TARGET = ring("n1", "n2", "n4");

  private final HintQueue queue = new HintQueue();

  private static TokenRing ring(String... members) {
    return new TokenRing(
        RingState.initial(Stream.of(members).map(NodeId::of).toList(), Topology.FLAT),
        QuorumConfig.DEFAULT);
  }

  private Hint add(String key, long createdMicros, TokenRing ring) {
    Hint hint = new Hint(NodeId.of("n3"), key, Row.EMPTY, createdMicros);
    queue.add(hint, ring, (old, added) -> added);
    return hint;
  }

  @Test
  void noHintIsOlderThanTheEarliestTimeEvenIfTheClockJumpsBack() {
    Hint first = add("a", 20, WITH_TARGET);
    Hint second = add("b", 10, WITH_TARGET);
    queue.remove(first);
    assertThat(queue.earliestMicros()).isEqualTo(10);

    queue.remove(second);
    add("c", 30, WITH_TARGET);
    assertThat(queue.earliestMicros()).isEqualTo(30);
  }

  @Test
  void aRingChangeCanMisplaceHints() {
    add("a", 0, WITH_TARGET);
    assertThat(queue.mayBeMisplaced()).isFalse();

    queue.onRingChange(WITHOUT_TARGET);
    assertThat(queue.mayBeMisplaced()).isTrue();
  }

  @Test
  void aHintCanBeMisplacedOnArrival() {
    add("a", 0, WITHOUT_TARGET);
    assertThat(queue.mayBeMisplaced()).isTrue();
  }
}
