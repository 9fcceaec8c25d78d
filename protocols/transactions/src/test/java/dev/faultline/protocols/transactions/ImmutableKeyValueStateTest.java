package dev.faultline.protocols.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ImmutableKeyValueStateTest {
  private final ImmutableKeyValueState<Long> two =
      ImmutableKeyValueState.<Long>none().with("b", 2L).with("a", 1L);

  @Test
  void whatIsThereDoesNotDependOnTheOrderOfWriting() {
    ImmutableKeyValueState<Long> same =
        ImmutableKeyValueState.<Long>none().with("a", 7L).with("b", 2L).with("a", 1L);

    assertThat(same).isEqualTo(two).hasSameHashCodeAs(two);
    assertThat(same.get("a")).contains(1L);
    assertThat(same.get("c")).isEmpty();
    assertThat(same.size()).isEqualTo(2);
  }

  @Test
  void aChangeLeavesTheOriginalAsItIs() {
    assertThat(two.with("a", 9L)).isNotEqualTo(two);
    assertThat(two.with("c", 3L).size()).isEqualTo(3);
    assertThat(two.get("a")).contains(1L);
  }

  @Test
  void moneyThatMovesChangesTheHash() {
    assertThat(two.with("a", 2L).with("b", 1L)).doesNotHaveSameHashCodeAs(two);
  }
}
