package dev.faultline.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.workload.WorkloadSettings.Keys;
import dev.faultline.workload.WorkloadSettings.Popularity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class KeyPickerTest {
  private static Map<String, Long> reads(KeyPicker keys) {
    return new SplittableRandom(1)
        .longs(10_000)
        .mapToObj(bits -> keys.pick(bits, false))
        .collect(Collectors.groupingBy(key -> key, Collectors.counting()));
  }

  @Test
  void theHotKeyGetsHalfOfTheOperations() {
    Map<String, Long> reads = reads(new KeyPicker(new Keys(6, Popularity.HOT)));
    assertThat(reads.remove("k1")).isBetween(4_800L, 5_200L);
    assertThat(reads.values()).hasSize(5).allMatch(count -> Math.abs(count - 1_000) < 120);
  }

  @Test
  void sequentialWritesAddKeysAndReadsFavourTheNewest() {
    KeyPicker keys = new KeyPicker(new Keys(2, Popularity.SEQUENTIAL));
    assertThat(List.of(keys.pick(7, true), keys.pick(7, true))).containsExactly("k3", "k4");
    assertThat(reads(keys)).containsOnlyKeys("k3", "k4");
    assertThat(reads(keys).get("k4")).isBetween(6_450L, 6_850L);
    assertThat(keys.pickOther(Set.of("k4"), 0)).contains("k3");
    keys.reset();
    assertThat(keys.pick(7, true)).isEqualTo("k3");
  }
}
