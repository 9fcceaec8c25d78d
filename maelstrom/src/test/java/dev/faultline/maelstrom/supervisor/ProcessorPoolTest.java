package dev.faultline.maelstrom.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import org.junit.jupiter.api.Test;

class ProcessorPoolTest {
  private final ProcessorPool pool = new ProcessorPool();
  private final BitSet allowed = BitSet.valueOf(new long[] {0b1110});
  private final Thread first = new Thread(() -> {});
  private final Thread second = new Thread(() -> {});

  @Test
  void theNodesOfARunShareAProcessorThatOtherRunsAvoid() {
    assertThat(pool.acquire(first, allowed, 2).processor).isEqualTo(2);
    assertThat(pool.acquire(first, allowed, 3).processor).isEqualTo(2);
    assertThat(pool.acquire(second, allowed, 2).processor).isIn(1, 3);
  }

  @Test
  void aReleasedProcessorIsFreeAgain() {
    pool.release(pool.acquire(first, allowed, 2));

    assertThat(pool.acquire(second, allowed, 2).processor).isEqualTo(2);
  }
}
