package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Which fault is charged with the requests that were executed twice. */
@Tag("system")
class DuplicateAttributionTest extends GatesFixture {

  @ParameterizedTest
  @ValueSource(strings = {"0%", "3%"})
  void laterFaultsLeaveTheDuplicatesOfAPause(String loss) {
    String network = "network={ tcp: false, loss: " + loss + " }";
    String pause = "{ at: 2s, for: 1s, pause: { target: s1 } }";
    String later =
        "{ at: 7s, for: 3s, pause: { target: s2 } }, { at: 8s, for: 1s, slow: { target: s3, factor: 2x } }";
    JsonNode alone = result(THREE_SERVERS, RETRY_ON_TIMEOUT, network, "faults=[" + pause + "]");
    JsonNode all =
        result(THREE_SERVERS, RETRY_ON_TIMEOUT, network, "faults=[" + pause + ", " + later + "]");

    assertThat(alone.at("/faults/0/executedTwice").asInt()).as("1 s at 30/s").isBetween(15, 40);
    assertThat(all.at("/faults/0/executedTwice")).isEqualTo(alone.at("/faults/0/executedTwice"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"clock: { target: s2, drift: 1% }", "slow: { target: s2, factor: 1.01x }"})
  void twoHarmlessFaultsLeaveASlowLinkItsLateDuplicates(String last) {
    JsonNode result =
        result(
            THREE_SERVERS,
            RETRY_ON_TIMEOUT,
            "duration=14s",
            "faults=[{ at: 2s, for: 1s, network: { to: s1, latency: 6s } }, { at: 4s, for: 200ms, slow: { target: s2, factor: 1.01x } }, { at: 6s, for: 200ms, "
                + last
                + " }]");

    assertThat(result.get("faults"))
        .extracting(fault -> fault.get("executedTwice").asInt() > 0)
        .containsExactly(true, false, false);
  }

  @Test
  void eachRepetitionKeepsItsLateDuplicatesAmongHarmlessFaults() {
    JsonNode faults =
        result(
                THREE_SERVERS,
                RETRY_ON_TIMEOUT,
                "duration=24s",
                "faults=[{ every: 2s, from: 1s, until: 6s, for: 200ms, slow: { target: s2, factor: 1.01x } },"
                    + " { every: 2s, from: 2s, until: 7s, for: 200ms, clock: { target: s2, drift: 1% } },"
                    + " { every: 6s, from: 8s, until: 15s, for: 1s, delay: { to: s1, by: 3s, count: 20 } },"
                    + " { at: 16s, for: 500ms, slow: { target: s2, factor: 1.01x } }]")
            .get("faults");

    assertThat(faults)
        .extracting(fault -> fault.get("executedTwice").asInt())
        .containsExactly(0, 0, 0, 0, 0, 0, 20, 20, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", { at: 4900ms, for: 3s, slow: { target: s3, factor: 2x } }"})
  void aHarmlessFaultLeavesAnEarlierOneItsLateDuplicates(String third) {
    JsonNode faults =
        result(
                THREE_SERVERS,
                RETRY_ON_TIMEOUT,
                "faults=[{ at: 2s, for: 1s, delay: { to: s1, by: 3s } }, { at: 4s, for: 500ms, clock: { target: s2, jump: 1ms } }"
                    + third
                    + "]")
            .get("faults");

    assertThat(faults.at("/0/executedTwice").asInt()).isPositive();
    assertThat(faults.at("/1/executedTwice").asInt()).isZero();
  }

  @Test
  void aHarmlessFaultIsNotChargedWithLaterDuplicates() {
    JsonNode faults =
        result(
                THREE_SERVERS,
                "system.config={ workers: 16, balancers: { attemptTimeout: 30ms, retries: { on: [timeout] } } }",
                "faults=[{ at: 2s, for: 7s, clock: { target: s2, jump: 1ms } }, { at: 4s, for: 2s, slow: { target: s1, factor: 5x } }]")
            .get("faults");

    assertThat(faults.get(0).get("executedTwice").asInt()).isZero();
    assertThat(faults.get(1).get("executedTwice").asInt()).isPositive();
  }
}
