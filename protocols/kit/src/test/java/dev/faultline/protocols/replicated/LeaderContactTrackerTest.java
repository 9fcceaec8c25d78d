package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.FakeContext;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Whom a server has heard lately: Ongaro's dissertation, sections 4.2.3 and 6.4.1. */
class LeaderContactTrackerTest {
  private final FakeContext<Object> context = new FakeContext<>("n1");
  private final LeaderContactTracker<Long> sightings = with(ReadMode.LEASE);

  private LeaderContactTracker<Long> with(ReadMode reads) {
    DurationRange timeout = DurationRange.parse("150ms..300ms");
    return new LeaderContactTracker<>(context, new Lease.Settings(reads, timeout, Drift.NONE));
  }

  private void pass(long millis) {
    context.pass(Duration.ofMillis(millis));
  }

  @Test
  @DisplayName("a leader counts until the shortest election timeout is over")
  void lately() {
    assertThat(sightings.areRecent()).isFalse();
    sightings.add(1L);
    pass(149);
    assertThat(sightings.areRecent()).isTrue();
    pass(1);
    assertThat(sightings.areRecent()).isFalse();
  }

  @Test
  @DisplayName("a second leader does not make the first forgotten")
  void others() {
    sightings.add(1L);
    assertThat(sightings.areRecentOfOthers(1L)).isFalse();
    pass(100);
    sightings.add(2L);
    sightings.add(2L);
    assertThat(sightings.areRecentOfOthers(2L)).isTrue();
    assertThat(sightings.areRecentOfOthers(1L)).isTrue();
    pass(50);
    assertThat(sightings.areRecentOfOthers(2L)).isFalse();
    assertThat(sightings.areRecentOfOthers(1L)).isTrue();
  }

  @Test
  @DisplayName("where there are leases, a new life may have forgotten a leader")
  void newLife() {
    sightings.start();
    assertThat(sightings.areRecent()).isTrue();
    sightings.add(1L);
    assertThat(sightings.areRecentOfOthers(1L)).isTrue();

    LeaderContactTracker<Long> carefree = with(ReadMode.INDEX);
    carefree.start();
    assertThat(carefree.areRecent()).isFalse();
  }
}
