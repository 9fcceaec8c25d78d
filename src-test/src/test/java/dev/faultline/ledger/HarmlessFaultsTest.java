package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Faults that change no operation cut buckets and stretches, and take over dips. They must not make
 * a gate pass that a crash clearly breaks without them.
 */
@Tag("system")
class HarmlessFaultsTest {
  private static final int CASES = Integer.getInteger("faultline.harmless.cases", 20);

  private static final List<String> CONFIGS =
      List.of(
          "{}",
          "{ health: { outliers: { baseEjectionTime: 7s, interval: 1s } }, balancers: { attemptTimeout: 200ms } }",
          "{ health: { check: { interval: 2s, timeout: 300ms } }, coldStart: 2s, queue: 5 }",
          "{ errors: { s2: 5% } }");

  static IntStream cases() {
    return IntStream.rangeClosed(1, CASES);
  }

  /** Nothing tells a relapse from the effect of a fault that starts or ends just before it. */
  private static boolean precedesFirstLoss(long millis, Run run) {
    List<Long> losses =
        run.completed().result().history().stream()
            .filter(operation -> !(operation.outcome() instanceof Outcome.Ok<?>))
            .map(operation -> operation.intended() / 1_000_000 - millis)
            .toList();
    return losses.stream().anyMatch(after -> -100 <= after && after <= 1_000)
        && losses.stream().noneMatch(after -> -1_000 <= after && after < -100);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aGateThatIsClearlyBrokenDoesNotPassWithThem(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    String yaml =
        """
        name: harmless
        seed: %d
        duration: 40s
        system: { protocol: balancer, nodes: { servers: %d, balancers: 1 }, config: %s }
        workload: { clients: 2, rate: %d/s, work: 5ms, timeout: 500ms }
        recovery: false
        history: full
        """
            .formatted(
                seed,
                random.nextInt(3, 12),
                CONFIGS.get(seed % CONFIGS.size()),
                random.nextInt(30, 200));
    List<String> faults = new ArrayList<>();
    faults.add("{ at: 8s, for: " + random.nextInt(3, 30) + "s, crash: { target: s1 } }");
    Run alone = Run.of(yaml, "faults=" + faults);
    JsonNode crash = alone.json().at("/faults/0");
    for (int i = random.nextInt(1, 6); i > 0; i--) {
      long at = random.nextInt(5_000, 35_000);
      long duration = 1L << random.nextInt(2, 15);
      if (!precedesFirstLoss(at, alone) && !precedesFirstLoss(at + duration, alone)) {
        faults.add(
            "{ id: jump-%d, at: %dms, for: %dms, clock: { target: s3, jump: 1ms } }"
                .formatted(i, at, duration));
      }
    }
    Run together =
        Run.of(
            yaml,
            "faults=" + faults,
            "checks=[{ requestsLost: '< %d' }, { timeToRecover: '< %dms' }]"
                .formatted(
                    crash.path("lost").asLong() / 2, crash.path("recoverMillis").asLong() / 2));

    assertThat(together.json().get("ledger")).isEqualTo(alone.json().get("ledger"));
    assertThat(crash.path("lost").asLong()).isPositive();
    assertThat(together.json().path("checks").valueStream())
        .as("%s%s", yaml, faults)
        .filteredOn(check -> !check.path("name").asString().startsWith("balancer/"))
        .hasSize(2)
        .noneMatch(check -> check.path("verdict").asString().equals("pass"));
  }
}
