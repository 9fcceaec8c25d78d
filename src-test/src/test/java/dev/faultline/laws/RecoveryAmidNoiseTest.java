package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Verdict;
import dev.faultline.cli.InProcess;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A time to recover does not include what the system does without the fault. */
@Tag("system")
class RecoveryAmidNoiseTest {
  private static final String BURSTY_LINKS =
      """
      duration: 40s
      system: { protocol: raft, nodes: 5 }
      network: { burst: { good: 30s, bad: 300ms, loss: 100% } }
      workload: { clients: 3, rate: 40/s, open: unlimited, timeout: 1s, keys: { count: 4000 } }
      faults: [{ at: 4s, crash: { target: leader } }]
      checks: [{ timeToRecover: "< 4s" }]
      """;

  /** One request in 200 takes 3 s, and s2 is down for 4 s. */
  private static final String SLOW_TAIL =
      """
      duration: 25s
      system: { protocol: balancer, nodes: { servers: 3, balancers: 1 }, config: { workers: 80 } }
      workload:
        clients: 4
        rate: 240/s
        work: { mixture: [{ share: 99.5%, of: 40ms }, { share: 0.5%, of: 3s }] }
      faults: [{ at: 8s, for: 4s, crash: { target: s2 } }]
      checks: [{ timeToRecover: "< 4.2s" }]
      """;

  @TempDir private Path folder;

  private static RunResult run(String yaml, String... overrides) {
    return Scenarios.run(
        new ScenarioLoader(Scenarios.PROTOCOLS).parse(yaml, "noise", List.of(overrides)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void theOutagesOfABurstyNetworkDoNotProlongAnElection(int seed) {
    assertThat(run(BURSTY_LINKS, "seed=" + seed).violations()).isEmpty();
  }

  /**
   * Each fault changes which operations the network's bursts meet. In about one seed of 40, several
   * bursts still form one long dip.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{ at: 4s, slow: { target: follower, by: 1us } }      | 4s",
        "{ at: 4s, for: 3s, crash: { target: [n1, n2, n3] } } | 8s"
      })
  void theOutagesOfABurstyNetworkAreNoLateEffectsOfOtherFaults(String fault, String limit) {
    for (int seed = 1; seed <= 2; seed++) {
      RunResult result =
          run(
              BURSTY_LINKS.replace("< 4s", "< " + limit),
              "seed=" + seed,
              "workload.timeout=200ms",
              "faults=[" + fault + "]");

      assertThat(result.violations()).as("seed %d", seed).isEmpty();
    }
  }

  /** With the longer timeout, the requests to the crashed server still hang at the end. */
  @ParameterizedTest
  @CsvSource({"5s, 1", "5s, 2", "5s, 3", "30s, 1", "30s, 2", "30s, 3"})
  void anOrdinarySlowTailIsNoEffectOfAFault(String timeout, int seed) {
    RunResult result = run(SLOW_TAIL, "seed=" + seed, "workload.timeout=" + timeout);

    assertThat(result.verdict()).as("%s", result.checks()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aViolationNamesItsDipAndTheResultListsAll() throws IOException {
    Path file =
        Files.writeString(folder.resolve("noise.yaml"), BURSTY_LINKS.replace("< 4s", "< 10ms"));

    JsonNode result =
        JsonMapper.shared()
            .readTree(InProcess.run("run", file.toString(), "--no-files", "--json").output());

    JsonNode fault = result.at("/faults/0");
    double longest =
        fault
            .get("dips")
            .valueStream()
            .mapToDouble(
                dip -> dip.get("toMillis").asDouble() - dip.get("timedFromMillis").asDouble())
            .max()
            .orElseThrow();
    assertThat(fault.get("recoverMillis").asDouble()).isCloseTo(longest, within(0.01));
    assertThat(fault.get("dips")).hasSizeGreaterThan(1);
    assertThat(result.at("/violations/0/message").asString())
        .containsPattern(
            "recovery after .* \\(from .* to the end of the dip in .*\\), expected < 10ms");
  }
}
