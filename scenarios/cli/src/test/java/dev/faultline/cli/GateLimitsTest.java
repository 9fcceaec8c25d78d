package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Gates and figures at the limits of their definitions. */
class GateLimitsTest {
  private static final String ONE_SERVER =
      """
      duration: 10s
      system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
      workload: { clients: 1, rate: 20/s, arrivals: constant, work: 10ms, timeout: 500ms }
      """;

  @TempDir private Path folder;

  private JsonNode result(String scenario, String... settings) {
    return JsonMapper.shared()
        .readTree(Shell.in(folder).runText(scenario, List.of("--json"), settings).out());
  }

  private String verdict(String... settings) {
    return Verdicts.of(result(ONE_SERVER, settings));
  }

  @ParameterizedTest
  @CsvSource({"96/s, false", "98/s, true"})
  void aServerIsSaturatedFrom97Percent(String rate, boolean saturated) {
    assertThat(result(ONE_SERVER, "workload.rate=" + rate).has("saturated")).isEqualTo(saturated);
  }

  @Test
  void theQueueOfAClosedLoopIsNoStall() {
    assertThat(
            verdict(
                "workload={ clients: 20, work: 100ms, timeout: 20s }",
                "checks=[{ availability: { atLeast: 100% } }]"))
        .isEqualTo("pass");
  }

  @ParameterizedTest
  @CsvSource({"1%, undecided", "60%, pass"})
  void theStrictestShareDecidesWhetherAClosedLoopHidesAnOutage(String share, String verdict) {
    assertThat(
            verdict(
                "workload={ clients: 1, work: 50ms, timeout: 20s }",
                "faults=[{ at: 2s, for: 5s, pause: { target: s1 } }]",
                "checks=[{ outcomes: { failed: \"<= 0\", timedOut: \"< " + share + "\" } }]"))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "p50, 1s, pass",
    "p99, 1s, undecided",
    "mean, 1s, undecided",
    "p99, 400ms, violation"
  })
  void aTimeoutDoesNotCapLatency(String quantile, String limit, String verdict) {
    assertThat(
            verdict(
                "faults=[{ at: 2s, for: 2s, pause: { target: s1 } }]",
                "checks=[{ latency: { " + quantile + ": \"< " + limit + "\" } }]"))
        .isEqualTo(verdict);
  }

  /** The windows that start every 600 ms reach no further than 9.6 s. */
  @Test
  void theLastWindowEndsWithTheFaultPhase() {
    assertThat(
            verdict(
                "faults=[{ at: 9700ms, for: 200ms, pause: { target: s1 } }]",
                "checks=[{ latency: { max: \"< 100ms\", window: 6s } }]"))
        .isEqualTo("violation");
  }

  @Test
  void oneWeakWindowCausesAWarning() {
    assertThat(
            verdict(
                "faults=[{ at: 5s, for: 1500ms, crash: { target: c1 } }]",
                "checks=[{ availability: { atLeast: 99%, window: 2s } }]"))
        .isEqualTo("weak");
  }

  @ParameterizedTest
  @CsvSource({"get, pass", "put, violation"})
  void aWindowJudgesOnlyTheKindThatItsGateNames(String kind, String verdict) {
    String lostWrite =
        """
        duration: 10s
        system: { protocol: raft }
        workload: { clients: 1, timeout: 500ms }
        operations:
          - { at: 2s, client: c1, get: { key: a } }
          - { at: 3s, client: c1, put: { key: a, value: one } }
        faults: [{ at: 2500ms, for: 2s, crash: { target: all } }]
        checks: [{ availability: { atLeast: 100%%, of: %s, window: 5s } }]
        """;

    assertThat(result(lostWrite.formatted(kind)).get("verdict").asString()).isEqualTo(verdict);
  }

  @Test
  void aRequestThatIsSlowWithoutTheFaultTooIsNoDip() {
    String longRequest =
        """
        duration: 12s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
        workload: { clients: 1, timeout: 5s }
        operations:
          - { at: 1s, client: c1, request: { work: 10ms } }
          - { at: 8s, client: c1, request: { work: 2s } }
        faults: [{ at: 500ms, for: 1s, slow: { target: s1, by: 1ms } }]
        """;

    assertThat(result(longRequest).at("/faults/0/recover").asString()).isEqualTo("no dip");
  }
}
