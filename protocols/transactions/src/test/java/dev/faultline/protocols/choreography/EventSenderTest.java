package dev.faultline.protocols.choreography;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.choreography.ChoreographyMessage.Deliver;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.FakeTimer;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EventSenderTest {
  private static final ChoreographyConfig CONFIG = ChoreographyConfig.DEFAULT;
  private static final NodeId NODE = NodeId.of("n2");
  private static final Event FIRST = new Event.Resumed(new Txid(1, 1));
  private static final Event SECOND = new Event.Resumed(new Txid(1, 2));

  private final FakeContext<ChoreographyMessage> context = new FakeContext<>("n1");
  private final EventSender sender = new EventSender(context, CONFIG, "delivery", Deliver::new);

  private List<ChoreographyMessage> sent() {
    return context.takeSent().stream().map(Sent::message).toList();
  }

  private void pass(Duration time) {
    context.pass(time);
    context.timer("delivery").fire();
  }

  @Test
  @DisplayName("events are sent at once, and what is missing after a pause once more, together")
  void again() {
    sender.deliver(NODE, List.of(FIRST));
    sender.deliver(NODE, List.of(FIRST, SECOND));
    assertThat(sent()).containsExactly(new Deliver(List.of(FIRST)), new Deliver(List.of(SECOND)));

    pass(CONFIG.retry().min());
    assertThat(sent()).containsExactly(new Deliver(List.of(FIRST, SECOND)));

    sender.acknowledged(NODE, List.of(FIRST));
    pass(CONFIG.retry().max());
    assertThat(sent()).containsExactly(new Deliver(List.of(SECOND)));
  }

  @Test
  @DisplayName("whoever takes long to answer is given twice that time before the next repetition")
  void slow() {
    sender.deliver(NODE, List.of(FIRST));
    context.pass(Duration.ofMillis(300));
    sender.acknowledged(NODE, List.of(FIRST));
    sender.deliver(NODE, List.of(SECOND));
    FakeTimer timer = context.timer("delivery");
    assertThat(Duration.ofNanos(timer.delayNanos())).isEqualTo(Duration.ofMillis(600));

    context.pass(Duration.ofMillis(1));
    sender.acknowledged(NODE, List.of(SECOND));
    sender.deliver(NODE, List.of(FIRST));
    assertThat(Duration.ofNanos(timer.delayNanos())).isEqualTo(CONFIG.retry().min());
  }

  @Test
  @DisplayName("what comes while a few messages are on their way waits, and goes together")
  void fallenBehind() {
    List<Event> events =
        LongStream.rangeClosed(1, 6)
            .<Event>mapToObj(number -> new Event.Resumed(new Txid(1, number)))
            .toList();
    events.forEach(event -> sender.deliver(NODE, List.of(event)));
    assertThat(sent()).hasSize(3);

    sender.acknowledged(NODE, events.subList(0, 1));
    assertThat(sent()).containsExactly(new Deliver(events.subList(3, 6)));
  }

  @Test
  void withAStepThatIsNotIdempotentAnEventGetsItsWholeTimeout() {
    ChoreographyConfig config =
        ChoreographyStory.with("charge", "idempotencyKey", Optional.of(false));
    EventSender patient = new EventSender(context, config, "outbox", Deliver::new);
    patient.deliver(NODE, List.of(FIRST));
    context.runFor(Duration.ofMillis(10));
    patient.deliver(NODE, List.of(SECOND));
    patient.acknowledged(NODE, List.of(FIRST));
    assertThat(sent()).hasSize(2);

    context.runFor(config.retry().min().minusMillis(1));
    assertThat(sent()).isEmpty();
    context.runFor(Duration.ofMillis(1));
    assertThat(sent()).containsExactly(new Deliver(List.of(SECOND)));
  }

  @Test
  void theTimeoutDoublesUpToTheLongestBackoffAndEndsWithTheLastAcknowledgement() {
    sender.deliver(NODE, List.of(FIRST));
    List<Long> timeouts = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      timeouts.add(context.timer("delivery").delayNanos() / 1_000_000);
      context.runFor(Duration.ofMillis(timeouts.getLast()));
    }
    assertThat(timeouts).containsExactly(50L, 100L, 200L, 400L, 400L);

    sender.acknowledged(NODE, List.of(FIRST));
    sender.deliver(NODE, List.of(SECOND));
    assertThat(Duration.ofNanos(context.timer("delivery").delayNanos()))
        .isEqualTo(CONFIG.clientRetry());
  }
}
