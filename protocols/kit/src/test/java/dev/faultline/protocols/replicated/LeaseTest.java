package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.FakeContext;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** When a leader answers reads on its own: Ongaro's dissertation, section 6.4.1. */
class LeaseTest {
  private final FakeContext<Object> context = new FakeContext<>("n1");
  private final List<String> told = new ArrayList<>();

  private void readEvery(Duration pause, Lease lease) {
    lease.start();
    lease.sent(1);
    while (lease.holds(round -> true)) {
      context.pass(pause);
    }
  }

  private static Lease.Settings settings() {
    return new Lease.Settings(ReadMode.LEASE, DurationRange.parse("150ms..300ms"), Drift.NONE);
  }

  @Test
  @DisplayName("the first read by a lease is news, and so are late ones")
  void news() {
    Runnable first = () -> told.add("first");
    Lease.LateUse late =
        (age, handedOver) -> told.add("late: " + Duration.ofNanos(age).toMillis() + " ms");
    Lease lease = new Lease(context, new LeaseRules(), settings(), first, late);
    readEvery(Duration.ofMillis(30), lease);
    assertThat(told).containsExactly("first");
    told.clear();
    readEvery(Duration.ofMillis(70), lease);
    assertThat(told).containsExactly("first", "late: 140 ms");
    told.clear();
    readEvery(Duration.ofMillis(70), new Lease(context, new LeaseRules(), settings(), first));
    assertThat(told).containsExactly("first");
  }
}
