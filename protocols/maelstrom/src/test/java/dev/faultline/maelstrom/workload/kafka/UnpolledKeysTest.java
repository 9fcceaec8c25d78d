package dev.faultline.maelstrom.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.workload.kafka.KafkaResult.Batch;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Entry;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnpolledKeysTest {
  private static Polled polledAt(long offset) {
    return new Polled(List.of(new Batch("9", 0, List.of(new Entry(offset, "1")))));
  }

  @Test
  void keepsAKeyUntilItsHighestOffsetIsPolled() {
    UnpolledKeys unpolled = new UnpolledKeys();
    unpolled.sent(9, 5);
    unpolled.sent(9, 4);

    unpolled.polled(polledAt(4));
    assertThat(unpolled.keys()).containsExactly(9L);

    unpolled.polled(polledAt(5));
    assertThat(unpolled.keys()).isEmpty();
  }
}
