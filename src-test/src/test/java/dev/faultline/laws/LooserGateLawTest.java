package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A looser gate passes if a stricter one does, and is violated only if the stricter one is. */
@Tag("system")
class LooserGateLawTest {
  private static final List<String> SHARES =
      List.of("100%", "99.99%", "99.9%", "99%", "90%", "50%");
  private static final List<String> TIMES = List.of("20ms", "150ms", "600ms", "2s", "5s", "30s");
  private static final List<String> COUNTS = List.of("0", "1", "10", "100", "10000");
  private static final List<String> PARTS = List.of("0%", "0.01%", "0.1%", "1%", "10%", "100%");

  /** One gate with limits from the strictest to the loosest. */
  private record Limits(String gate, List<Validation> ascending) {
    static Limits of(String gate, List<String> values) {
      return new Limits(
          gate + " with " + values,
          values.stream()
              .map(value -> "checks=[" + gate.replace("X", value) + "]")
              .map(checks ->
                  CoreScenario.draw(0)
                      .load("slo.availability=99.9%", checks)
                      .thresholds()
                      .getFirst())
              .toList());
    }
  }

  private static final List<Limits> GATES =
      List.of(
          Limits.of("{ availability: { atLeast: X } }", SHARES),
          Limits.of("{ availability: { atLeast: X, window: 5s } }", SHARES),
          Limits.of("{ availability: { atLeast: X, during: faults } }", SHARES),
          Limits.of("{ latency: { p99: '< X' } }", TIMES),
          Limits.of("{ latency: { mean: '< X' } }", TIMES),
          Limits.of("{ latency: { p90: '< X', during: faults } }", TIMES),
          Limits.of("{ latency: { X: '< 400ms' } }", List.of("max", "p99", "p95", "p90", "p50")),
          Limits.of("{ outcomes: { timedOut: '<= X' } }", PARTS),
          Limits.of("{ timeToRecover: '< X' }", TIMES),
          Limits.of("{ timeToDetect: '< X' }", TIMES),
          Limits.of("{ requestsLost: '<= X' }", COUNTS),
          Limits.of("{ errorBudget: '<= X' }", PARTS));

  /** In the last scenario, no operation is due during the fault. */
  static Stream<CoreScenario> scenarios() {
    return Stream.concat(CoreScenario.sample(20), Stream.of(CoreScenario.draw(8_000_256)));
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void verdictsImproveAsALimitIsRelaxed(CoreScenario scenario) {
    List<String> settings = new ArrayList<>(List.of("history=full", "slo.availability=99.9%"));
    if (scenario.seed() % 3 == 0) {
      settings.add("recovery=false");
    }
    if (scenario.seed() % 4 == 0) {
      settings.add("workload.rate=5/s");
    }
    if (scenario.seed() % 4 == 1) {
      String open = scenario.setup().workload();
      settings.add("workload=" + open.replaceFirst("rate: .*?, open: unlimited", "think: 50ms"));
    }
    Ending ending = Scenarios.run(scenario.load(settings.toArray(String[]::new))).ending();

    for (Limits limits : GATES) {
      List<Verdict> verdicts =
          limits.ascending().stream().map(gate -> gate.judge(ending).verdict()).toList();

      assertThat(verdicts)
          .as("%s%s %s", scenario.yaml(), settings, limits.gate())
          .isSortedAccordingTo(
              Comparator.comparingInt(
                  List.of(Verdict.VIOLATION, Verdict.UNDECIDED, Verdict.PASS)::indexOf));
    }
  }
}
