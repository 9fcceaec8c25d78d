package dev.faultline.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RandomValuesTest {
  @Test
  void theBitsAtAQuantileAreReadAsThatQuantile() {
    assertThat(List.of(0.0, 0.5, 0.75, 0.99, 1 - 0x1.0p-20))
        .allSatisfy(quantile ->
            assertThat(RandomValues.unit(RandomValues.atQuantile(quantile))).isEqualTo(quantile));
  }

  @Test
  @DisplayName("units go from 0 to just below 1, open units exclude both ends")
  void units() {
    assertThat(RandomValues.unit(0)).isZero();
    assertThat(RandomValues.unit(-1)).isEqualTo(Math.nextDown(1.0));
    assertThat(RandomValues.openUnit(0)).isPositive();
    assertThat(RandomValues.openUnit(-1)).isLessThan(1);
  }

  @Test
  @DisplayName("chance 0 never happens, chance 1 always does")
  void certain() {
    assertThat(RandomValues.chance(0, 0)).isFalse();
    assertThat(RandomValues.chance(-1, 1)).isTrue();
    assertThat(RandomValues.chance(Long.MIN_VALUE, 0.5)).isFalse();
    assertThat(RandomValues.chance(Long.MAX_VALUE, 0.5)).isTrue();
  }

  @Property(tries = 300)
  @Label("a draw below a bound is below it")
  void below(@ForAll long bits, @ForAll @IntRange(min = 1) int bound) {
    assertThat(RandomValues.below(bits, bound)).isBetween(0, bound - 1);
  }

  @Property(tries = 300)
  @Label("removing or moving another candidate does not change the pick")
  void pick(@ForAll long bits, @ForAll @IntRange(min = 2, max = 9) int size) {
    List<NodeId> all = new ArrayList<>();
    for (int i = 1; i <= size; i++) {
      all.add(NodeId.of("n" + i));
    }
    NodeId picked = RandomValues.pick(bits, all, NodeId::key);
    assertThat(RandomValues.pick(bits, all.reversed(), NodeId::key)).isEqualTo(picked);
    for (NodeId other : all) {
      List<NodeId> fewer = all.stream().filter(id -> !id.equals(other)).toList();
      if (!other.equals(picked)) {
        assertThat(RandomValues.pick(bits, fewer, NodeId::key)).isEqualTo(picked);
      }
    }
  }

  @Test
  @DisplayName("every candidate is picked as often as any other")
  void fair() {
    List<NodeId> candidates = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      candidates.add(NodeId.of("n" + i));
    }
    int[] counts = new int[16];
    KeyedRandom random = new KeyedRandom(3);
    for (int i = 0; i < 64_000; i++) {
      counts[candidates.indexOf(RandomValues.pick(random.nextLong(), candidates, NodeId::key))]++;
    }
    assertThat(ChiSquare.of(counts)).isLessThan(ChiSquare.LIMIT_15);
  }
}
