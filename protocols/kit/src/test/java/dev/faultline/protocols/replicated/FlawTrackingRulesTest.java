package dev.faultline.protocols.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.values.Drift;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FlawTrackingRulesTest {
  private final List<String> differing = new ArrayList<>();

  private static class EndlessLease extends LeaseRules {
    @Override
    protected Duration length(Duration timeout, Drift clockError) {
      return timeout;
    }

    @Override
    protected boolean isRunning(long sinceSentNanos, long lengthNanos) {
      return true;
    }

    @Override
    protected boolean isKept(boolean handedOver) {
      return true;
    }
  }

  private static class NoDeduplication extends SessionRules {
    @Override
    protected boolean isDuplicate(long lastExecuted, long sequence) {
      return false;
    }
  }

  private <R> FlawedVariants<R> variants(Class<R> rules, R flawed) {
    return new FlawedVariants<>(rules, new TreeMap<>(Map.of("flaw", flawed)), differing::add);
  }

  @Test
  void leaseRulesDecideCorrectlyAndReportAFlawInEachRuleThatDiffers() {
    LeaseRules rules = new FlawTrackingLeaseRules(variants(LeaseRules.class, new EndlessLease()));
    Duration timeout = Duration.ofMillis(150);
    assertThat(rules.length(timeout, Drift.parse("0%"))).isEqualTo(timeout);
    assertThat(rules.isRunning(9, 10)).isTrue();
    assertThat(rules.isKept(false)).isTrue();
    assertThat(differing).isEmpty();

    assertThat(rules.length(timeout, Drift.parse("50%"))).isEqualTo(Duration.ofMillis(50));
    assertThat(rules.isRunning(10, 10)).isFalse();
    assertThat(rules.isKept(true)).isFalse();
    assertThat(differing).hasSize(3);
  }

  @Test
  void sessionRulesDecideCorrectlyAndReportAFlawAtTheFirstDuplicate() {
    SessionRules rules =
        new FlawTrackingSessionRules(variants(SessionRules.class, new NoDeduplication()));
    assertThat(rules.isDuplicate(4, 5)).isFalse();
    assertThat(differing).isEmpty();

    assertThat(rules.isDuplicate(5, 5)).isTrue();
    assertThat(differing).containsExactly("flaw");
  }
}
