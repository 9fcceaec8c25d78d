package dev.faultline.maelstrom.kernel;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.maelstrom.process.EndCause;
import org.junit.jupiter.api.Test;

class RateLimitTest {
  @Test
  void aRefundAllowsMoreButCannotBeSaved() {
    RateLimit limit = new RateLimit(new VirtualClock(), 10, EndCause.LIMIT, "did too much");
    limit.add(8);
    limit.refund(100);
    limit.add(10);

    assertThatThrownBy(() -> limit.add(1)).isInstanceOf(NodeEndedException.class);
  }
}
