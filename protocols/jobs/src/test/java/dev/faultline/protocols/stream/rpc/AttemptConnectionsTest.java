package dev.faultline.protocols.stream.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.stream.rpc.StreamMessage.Segment;
import dev.faultline.protocols.stream.rpc.StreamMessage.TaskFrame;
import dev.faultline.protocols.stream.rpc.TaskMessage.TriggerCheckpoint;
import dev.faultline.testkit.FakeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AttemptConnectionsTest {
  private final FakeContext<StreamMessage> sender = new FakeContext<>("j1");
  private final FakeContext<StreamMessage> receiver = new FakeContext<>("t1");
  private final List<TaskMessage> delivered = new ArrayList<>();
  private final AttemptConnections out = new AttemptConnections(sender, 2, message -> {});
  private final AttemptConnections in = new AttemptConnections(receiver, 2, delivered::add);
  private final SplittableRandom random = new SplittableRandom(1);

  private void deliverUnreliably(FakeContext<StreamMessage> from, AttemptConnections to) {
    for (FakeContext.Sent<StreamMessage> sent : from.takeSent().reversed()) {
      for (int copies = random.nextInt(3); copies > 0; copies--) {
        to.receive(from.self(), (Segment) sent.message());
      }
    }
  }

  @Test
  void messagesArriveOnceAndInOrderDespiteLossDuplicationAndReordering() {
    List<TriggerCheckpoint> messages =
        LongStream.range(0, 50).mapToObj(TriggerCheckpoint::new).toList();
    messages.forEach(message -> out.send(receiver.self(), message));
    for (int round = 0; round < 100; round++) {
      deliverUnreliably(sender, in);
      deliverUnreliably(receiver, out);
      sender.runFor(AttemptConnections.MAX_TIMEOUT);
    }
    assertThat(delivered).containsExactlyElementsOf(messages);
    assertThat(sender.takeSent()).isEmpty();
  }

  @Test
  void framesOfAnotherAttemptAreIgnored() {
    in.receive(sender.self(), new TaskFrame(new TriggerCheckpoint(1), 1, 0));
    assertThat(delivered).isEmpty();
    assertThat(in.isEstablished(sender.self())).isFalse();
  }
}
