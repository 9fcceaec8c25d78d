package dev.faultline.protocols.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CacheTest {
  @Test
  void theKeyThatWasUsedLongestAgoGoes() {
    Cache cache = new Cache(new Cache.Settings(2, Duration.ofNanos(7)));

    assertThat(LongStream.of(1, 2, 1, 3, 1, 2).map(cache::fetch))
        .containsExactly(7L, 7L, 0L, 7L, 0L, 7L);
  }
}
