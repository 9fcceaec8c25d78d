package dev.faultline.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LongIntMapTest {
  /** Keys and values are around zero, which also marks a free slot. */
  @Test
  void agreesWithAHashMapWhileItGrows() {
    SplittableRandom random = new SplittableRandom(1);
    Map<Long, Integer> expected = new HashMap<>();
    LongIntMap map = new LongIntMap();

    for (int i = 0; i < 20_000; i++) {
      long key = LongIntMap.pair(random.nextInt(-30, 30), random.nextInt(-30, 30));
      assertThat(map.get(key)).isEqualTo(expected.getOrDefault(key, LongIntMap.ABSENT));
      int value = random.nextInt(-2, 3);
      map.put(key, value);
      expected.put(key, value);
    }

    assertThat(map.size()).isEqualTo(expected.size());
  }

  @Test
  void refusesTheValueThatMeansAbsent() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new LongIntMap().put(1, LongIntMap.ABSENT));
  }
}
