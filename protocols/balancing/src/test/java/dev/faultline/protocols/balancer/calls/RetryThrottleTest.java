package dev.faultline.protocols.balancer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RetryThrottleTest {
  private final RetryThrottle throttle = new RetryThrottle(new RetryThrottle.Settings(10, 0.1));

  private boolean allowsAfter(int times, Runnable event) {
    for (int i = 0; i < times; i++) {
      event.run();
    }
    return throttle.allowsRetry();
  }

  @Test
  void theFifthFailureStopsRetriesHoweverManySucceededBefore() {
    assertThat(allowsAfter(1000, throttle::succeeded)).isTrue();
    assertThat(allowsAfter(4, throttle::failed)).isTrue();
    assertThat(allowsAfter(1, throttle::failed)).isFalse();
  }

  @Test
  void fiftyOneSuccessesAllowThemAgainHoweverManyFailedBefore() {
    assertThat(allowsAfter(1000, throttle::failed)).isFalse();
    assertThat(allowsAfter(50, throttle::succeeded)).isFalse();
    assertThat(allowsAfter(1, throttle::succeeded)).isTrue();
  }
}
