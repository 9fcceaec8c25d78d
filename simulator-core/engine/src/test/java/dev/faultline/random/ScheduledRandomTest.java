package dev.faultline.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduledRandomTest {
  @Test
  void choicesDecideTheDrawsAmongFewValues() {
    ScheduledRandom random = random(1, 1, 2, 7);

    assertThat(random.nextBoolean()).isTrue();
    assertThat(random.nextInt(1)).isZero();
    assertThat(random.nextInt(10, 14)).isEqualTo(12);
    assertThat(random.nextLong(3))
        .as("a choice that does not fit takes the last value")
        .isEqualTo(2);
    assertThat(random.choices()).containsExactly(1, 2, 2);
    assertThat(random.hasUsedKey()).isFalse();
  }

  @Test
  void otherDrawsComeFromTheKey() {
    ScheduledRandom random = random(1, 3);

    assertThat(random.nextInt(1_000)).isEqualTo(new KeyedRandom(1).nextInt(1_000));
    assertThat(random.choices()).isEmpty();
    assertThat(random.hasUsedKey()).isTrue();
  }

  @Test
  void aChoiceDoesNotChangeLaterDraws() {
    ScheduledRandom decided = random(1, 3);
    ScheduledRandom undecided = random(1);
    decided.nextInt(4);
    undecided.nextInt(4);

    assertThat(decided.nextLong()).isEqualTo(undecided.nextLong());
  }

  private static ScheduledRandom random(long key, Integer... choices) {
    return new ScheduledRandom(key, ScheduledRandom.Chooser.of(List.of(choices)));
  }
}
