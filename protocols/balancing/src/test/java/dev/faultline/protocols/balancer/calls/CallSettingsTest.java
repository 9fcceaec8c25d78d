package dev.faultline.protocols.balancer.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.Configs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallSettingsTest {
  private static CallSettings calls(String keys) {
    return Configs.of("clients: { " + keys + " }").clientCalls();
  }

  @ParameterizedTest
  @CsvSource({"true, 100, 90", "true, 4, 0", "false, 100, 15000"})
  void theReceiverIsToldTheTimeoutLessTheMargin(boolean propagates, long timeout, long told) {
    assertThat(
            calls("deadlineMargin: 10ms, propagateDeadline: " + propagates)
                .toldNanos(timeout * 1_000_000))
        .isEqualTo(told * 1_000_000);
  }

  @Test
  void campaignsKeepTheTimeoutAndDrawNoRepetitionsWithoutLimits() {
    assertThat(calls("connectTimeout: 9ms, attemptTimeout: 70ms").variants(List.of()))
        .anyMatch(each -> each.retries().isPresent())
        .anyMatch(each -> each.hedging().isPresent())
        .allMatch(each -> each.budget().isPresent() && each.throttle().isPresent())
        .allMatch(each -> each.connectTimeout().equals(Optional.of(Duration.ofMillis(9))))
        .allMatch(each -> each.attemptTimeout().equals(Optional.of(Duration.ofMillis(70))));
  }
}
