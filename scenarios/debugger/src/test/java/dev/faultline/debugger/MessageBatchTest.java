package dev.faultline.debugger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.debugger.MessageBatch.Message;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Messages that were sent together are told apart by the order of their faults. */
class MessageBatchTest {
  private static final MessageBatch THREE =
      new MessageBatch(
          NodeId.of("n1"),
          NodeId.of("n2"),
          1000,
          List.of(message(1, "Ping", 1500), message(2, "Pong", 1200), message(3, "Ping", 1700)),
          false);

  private static Message message(long number, String type, long arrives) {
    return new Message(number, type, OptionalLong.of(arrives));
  }

  private static List<String> faults(MessageBatch batch) {
    return batch.effects().stream().map(effect -> effect.label("")).toList();
  }

  @Test
  @DisplayName("a lost message takes one fault, and one for each like it that was sent before")
  void lost() {
    assertThat(faults(THREE.dropping(1))).containsExactly("drop Ping n1 → n2");
    assertThat(faults(THREE.dropping(2))).containsExactly("drop Pong n1 → n2");
    assertThat(faults(THREE.dropping(3)))
        .containsExactly("delay Ping n1 → n2", "drop Ping n1 → n2");
  }

  @Test
  @DisplayName("where one message comes early, the others are held up as much as before")
  void expedited() {
    assertThat(faults(THREE.deliveringAt(3, 1100)))
        .containsExactly("network n1 → n2", "delay Ping n1 → n2", "delay Pong n1 → n2");
    assertThat(faults(THREE.deliveringAt(1, 1100)))
        .containsExactly(
            "network n1 → n2", "delay Ping n1 → n2", "delay Pong n1 → n2", "delay Ping n1 → n2");
  }
}
