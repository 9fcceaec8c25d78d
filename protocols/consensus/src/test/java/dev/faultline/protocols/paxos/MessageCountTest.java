package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What one decision costs with one proposer and n acceptors elsewhere: 4n messages, and 4 latencies
 * and 2 writes from the client's request to the decision (section 2.2, both phases).
 */
class MessageCountTest {
  private static final long LATENCY = 1_000_000;
  private static final long WRITE = 500_000;

  @ParameterizedTest(name = "{0} acceptors")
  @ValueSource(ints = {1, 3, 5, 9})
  @DisplayName("4n messages, 4l + 2W")
  void decision(int acceptors) {
    PaxosStory story = new PaxosStory(config(acceptors), acceptors + 1).at(100, "c1", "a").begin();

    story.runUntil(1000);

    long n = acceptors;
    assertThat(story.sent())
        .isEqualTo(
            Map.of(
                "Prepare",
                n,
                "Promise",
                n,
                "Accept",
                n,
                "Accepted",
                n,
                "ClientRequest",
                1L,
                "Answer",
                1L));
    assertThat(story.times(Learned.class)).hasSize(1);
    assertThat(story.times(Learned.class).getFirst() - story.times(Proposed.class).getFirst())
        .isEqualTo(4 * LATENCY + 2 * WRITE);
  }

  private static PaxosConfig config(int acceptors) {
    PaxosConfig usual = PaxosConfig.DEFAULT;
    List<NodeId> one = List.of(NodeId.of("n1"));
    List<NodeId> others =
        IntStream.rangeClosed(2, acceptors + 1).mapToObj(i -> NodeId.of("n" + i)).toList();
    return new PaxosConfig(
        one,
        others,
        one,
        new Quorum.Majority(),
        Learning.FROM_PROPOSER,
        false,
        usual.timeout(),
        usual.backOff(),
        usual.clientRetry(),
        Optional.empty());
  }
}
