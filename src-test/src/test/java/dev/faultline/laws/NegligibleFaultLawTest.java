package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A fault that is too small to matter breaks no gate that the run without it meets. Any fault
 * changes the timing, and with it which messages a lossy network drops, so the law holds for a
 * share of the scenarios.
 */
@Tag("system")
class NegligibleFaultLawTest {
  private static final List<String> SYSTEMS =
      List.of(
          "{ protocol: raft, nodes: 3 }",
          "{ protocol: raft, nodes: 5 }",
          "{ protocol: multi-paxos, nodes: 3 }",
          "{ protocol: paxos, nodes: 3 }",
          "{ protocol: two-phase-commit, nodes: 3 }",
          "{ protocol: saga }",
          "{ protocol: balancer }");

  private static final List<String> NETWORKS =
      List.of(
          "{ loss: 0.1% }",
          "{ loss: 1% }",
          "{ loss: 3%, latency: 1ms..10ms }",
          "{ burst: { good: 60s, bad: 300ms, loss: 100% } }",
          "{ burst: { good: 20s, bad: 300ms, loss: 100% } }",
          "{ burst: { good: 5s, bad: 100ms, loss: 50% } }",
          "{ latency: { lognormal: { median: 1ms, p99: 50ms } } }",
          "{ latency: { pareto: { least: 1ms, shape: 1.2 } } }");

  private static final List<String> GATES =
      List.of(
          "{ timeToRecover: '< 3s' }",
          "{ availability: { atLeast: 90% } }",
          "{ latency: { p50: '< 200ms' } }");

  private static String scenario(long seed) {
    Random random = new Random(Hash.mix(seed));
    return """
    seed: %d
    duration: 30s
    system: %s
    network: %s
    workload: { clients: 4, rate: %d/s, open: unlimited, timeout: %s }
    faults: [{ at: %ds, %s slow: { target: { random: 1 }, by: 1us } }]
    checks: %s
    """
        .formatted(
            seed,
            pick(SYSTEMS, random),
            pick(NETWORKS, random),
            pick(List.of(10, 30, 50), random),
            pick(List.of("300ms", "1s", "3s"), random),
            3 + random.nextInt(15),
            pick(List.of("", "for: 1s,", "for: 10s,"), random),
            GATES);
  }

  private static <T> T pick(List<T> values, Random random) {
    return values.get(random.nextInt(values.size()));
  }

  private static List<Violation> violations(String yaml) {
    return Scenarios.run(new ScenarioLoader(Scenarios.PROTOCOLS).parse(yaml, "law", List.of()))
        .violations();
  }

  /** Describes the scenarios in which the fault breaks a gate. */
  private static List<String> counterexamples(long firstSeed, int count) {
    List<String> found = new ArrayList<>();
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      String yaml = scenario(seed);
      List<Violation> broken = new ArrayList<>(violations(yaml));
      if (!broken.isEmpty()) {
        List<String> anyway =
            violations(yaml.replaceFirst("faults: .*", "")).stream().map(Violation::check).toList();
        broken.removeIf(violation -> anyway.contains(violation.check()));
      }
      broken.stream().findFirst().ifPresent(violation -> found.add(yaml + violation.message()));
    }
    return found;
  }

  @Test
  void holdsInASample() {
    assertThat(counterexamples(1, 40)).hasSizeLessThan(2);
  }

  @Test
  @Tag("nightly")
  void holdsInOverNinetyNinePercentOfTheScenarios() {
    assertThat(counterexamples(1_000_001, 1_000)).hasSizeLessThan(10);
  }
}
