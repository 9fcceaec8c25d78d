package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.workload.Arrivals;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class HeavyLoadFailureShrinkerTest extends LoadShrinkingFixture {
  private static final String STUCK =
      """
      duration: 10s
      system:
        protocol: balancer
        nodes: { servers: 4, balancers: 2 }
        config: { policy: round-robin, recoverWithin: 3s }
      workload: { clients: 4, rate: 320/s, work: 10ms, timeout: 300ms }
      faults:
        - { at: 1s, for: 10ms, pause: { target: s2 } }
        - { at: 2s, for: 7s, slow: { target: s4, factor: 20x } }
      checks: [balancer]
      """;

  @Test
  void aFailureThatNeedsItsLoadKeepsASmallerGenerator() {
    ShrinkResult minimal = shrink(STUCK, 1000);

    assertThat(minimal.keepsLoad()).isTrue();
    assertThat(minimal.isCutShort()).isFalse();
    assertThat(minimal.after().faults()).isEqualTo(1);
    assertThat(minimal.before().servers()).isEqualTo(4);
    assertThat(minimal.after().servers()).isLessThan(4);
    assertThat(minimal.after().operations()).isLessThan(minimal.before().operations() / 4);
    assertThat(replayed(minimal).lines()).hasSizeLessThan(25);
  }

  @Test
  void aLongListOfArrivalsThatStaysStillLoads() {
    Arrivals times =
        new Arrivals.Times(
            LongStream.range(0, 90_000).mapToObj(i -> Duration.ofNanos(i * 3_125_001)).toList());
    Scenario listed =
        Failing.text(STUCK)
            .edited(draft ->
                draft.workload =
                    draft.workload.map(load -> load.withArrivals(Optional.empty(), times)));

    assertThat(replayed(shrink(listed, 1)).length()).isGreaterThan(1 << 20);
    assertThat(replayed(shrink(listed, 1000)).lines()).hasSizeLessThan(25);
  }

  @ParameterizedTest
  @ValueSource(strings = {"100ms", "100s"})
  void aFailureThatNeedsNoLoadBecomesOneRequestThroughOneBalancer(String duration) {
    ShrinkResult minimal =
        shrink(
            """
            duration: %s
            system: { protocol: balancer, nodes: { servers: 4, balancers: 3 }, flaw: B07 }
            workload: { clients: 4, rate: 250/s, work: 10ms, timeout: 9ms }
            checks: [balancer]
            """
                .formatted(duration),
            1000);

    assertThat(minimal.scenario().operations()).hasSize(1);
    assertThat(minimal.after().otherTiers()).containsEntry("balancers", 1);
    assertThat(replayed(minimal)).contains("asks: request 10ms");
  }
}
