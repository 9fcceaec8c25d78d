package dev.faultline.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeededRandomTest {
  private static final SeededRandom RANDOM = SeededRandom.of("test", 1);

  private static List<Integer> integers(int min, int max) {
    return IntStream.range(0, 100).mapToObj(i -> RANDOM.at("n", i).between(min, max)).toList();
  }

  @Test
  void anIntegerIsWithinItsBoundsHoweverWideTheyAre() {
    assertThat(integers(-1, 1)).containsOnly(-1, 0, 1);
    assertThat(integers(0, Integer.MAX_VALUE)).allMatch(n -> n >= 0).doesNotHaveDuplicates();
    assertThat(integers(Integer.MIN_VALUE, Integer.MAX_VALUE)).doesNotHaveDuplicates();
  }

  @Test
  void reversedBoundsGiveTheFirst() {
    assertThat(integers(70, 60)).containsOnly(70);
    assertThat(RANDOM.logUniform(1, 0.5)).isEqualTo(1);
  }

  @Test
  void aLogUniformRangeMustNotStartAtZero() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RANDOM.multipleOf(Duration.ofSeconds(1), 0, 2))
        .withMessage("the lower bound must be positive, got 0.0");
  }

  @Test
  void thereMustBeAValueToPick() {
    assertThatIllegalArgumentException().isThrownBy(() -> RANDOM.pick(List.of()));
  }
}
