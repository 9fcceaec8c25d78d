package dev.faultline.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.Engine;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FifoArrivalsTest {
  @Test
  void forgettingIdleLinksChangesNoArrival() {
    SplittableRandom random = new SplittableRandom(1);
    Engine engine = new Engine();
    FifoArrivals arrivals = new FifoArrivals(engine);
    long[] expected = new long[5000];
    for (long now = 0; now < 50_000; now++) {
      engine.advanceTo(now);
      int link = random.nextInt(expected.length);
      long due = now + random.nextInt(2000);
      expected[link] = Math.max(expected[link], due);

      assertThat(arrivals.add(link, due)).isEqualTo(expected[link]);
    }
    assertThat(arrivals.latest()).isEqualTo(Arrays.stream(expected).max().orElseThrow());
  }
}
