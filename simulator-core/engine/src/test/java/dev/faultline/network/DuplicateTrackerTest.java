package dev.faultline.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DuplicateTrackerTest {
  private final DuplicateTracker tracker = new DuplicateTracker();

  @Test
  void eachIncarnationTakesItsFirstCopyForTheOriginal() {
    tracker.copied(7);
    tracker.copied(7);

    assertThat(tracker.handled(7, 0)).isFalse();
    assertThat(tracker.handled(7, 1)).isFalse();
    assertThat(tracker.handled(7, 1)).isTrue();
  }

  @Test
  void aLostCopyMakesNoOtherADuplicate() {
    tracker.copied(7);
    tracker.copied(7);
    tracker.ended(7);

    assertThat(tracker.handled(7, 0)).isFalse();
    assertThat(tracker.handled(8, 0)).isFalse();
    assertThat(tracker.handled(7, 0)).isTrue();
  }
}
