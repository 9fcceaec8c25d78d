package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What the summary says about saturation, semantics and latency beside the gates. */
@Tag("system")
class GateSummaryTest extends GatesFixture {
  @Test
  void aServerThatIsBusyWithMessagesIsSaturatedToo() {
    JsonNode result =
        result(
            """
            duration: 6s
            system: { protocol: counter, nodes: 1, config: { kind: single }, serviceTime: 20ms }
            workload: { clients: 2, open: unlimited, rate: 100/s, timeout: 60s }
            checks: [{ availability: { atLeast: 99% } }]
            """);

    assertThat(result.get("saturated").asString()).isEqualTo("n1");
    assertThat(result.get("verdict").asString()).isEqualTo("violation");
  }

  @Test
  void aFollowerThatAFaultSlowsDownIsNotCalledSaturated() {
    JsonNode result =
        result(
            """
            duration: 3s
            system: { protocol: raft }
            workload: { clients: 4, rate: 100/s }
            faults: [{ at: 0s, slow: { target: n2, by: 50ms } }]
            """);

    assertThat(result.has("saturated")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 12})
  void aSaturatedServerIsNamedWhateverTheNumberOfClients(int clients) {
    JsonNode result = result(OVERLOAD, "workload.clients=" + clients);

    assertThat(result.get("verdict").asString()).isEqualTo("violation");
    assertThat(result.at("/availability/share").asDouble()).isBetween(0.45, 0.56);
    assertThat(result.get("saturated").asString()).isEqualTo("s1");
    assertThat(result.has("overloadedClients")).isFalse();
  }

  @Test
  void theSummarySaysThatBehaviourHasChangedSinceAnOlderFile() {
    Shell shell = Shell.in(folder);
    String file = shell.write("case.yaml", OVERLOAD).toString();

    assertThat(shell.run("run", file, "--no-files").out()).doesNotContain("semantics");
    assertThat(shell.run("run", file, "--no-files", "--set=semantics=1").out())
        .containsPattern("semantics +simulated behaviour has changed since");
  }

  @Test
  void theSummarySaysWhenItsLatencyLeavesOutWhatAGateCounts() {
    Shell shell = Shell.in(folder);
    String file = shell.write("case.yaml", BLOCKED_STORE).toString();
    String gate = "--set=checks=[{ latency: { p99: \"< 1s\" } }]";

    assertThat(shell.run("run", file, "--no-files", gate).out()).contains("successes only");
    assertThat(shell.run("run", file, "--no-files", gate, "--set=faults=[]").out())
        .doesNotContain("successes only");
  }
}
