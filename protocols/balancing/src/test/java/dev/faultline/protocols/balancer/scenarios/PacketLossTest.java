package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.failedShare;
import static dev.faultline.protocols.balancer.scenarios.Runs.meanMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests travel over TCP, so that a lost packet delays them. */
class PacketLossTest {
  private static Scenario load(String... overrides) {
    return Scenarios.parse(
        """
        duration: 10s
        system: { protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { workers: 8 } }
        workload: { clients: 4, rate: 200/s, work: 1ms, timeout: 5s }
        """,
        overrides);
  }

  private static RunResult run(String... overrides) {
    return Scenarios.run(load(overrides));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network.loss=2%",
        "network.corrupt=2%",
        "network.burst={ good: 1s, bad: 50ms, loss: 100% }",
        "faults=[{ at: 1s, for: 5s, network: { to: s1, loss: 10% } }]",
        "faults=[{ at: 1s, for: 100ms, network: { loss: 100% } }]"
      })
  void lossDelaysRequestsAndFailsNone(String loss) {
    RunResult result = run(loss);

    assertThat(failedShare(result)).isZero();
    assertThat(meanMillis(result)).isGreaterThan(meanMillis(run()) + 1);
  }

  @Test
  void aLostMessageWaitsOneTimeoutAndHoldsUpNoOther() {
    // A request has four messages, and the timeout is 200 ms plus the round trip.
    assertThat(meanMillis(run("network.loss=2%")) - meanMillis(run()))
        .isCloseTo(4 * 0.02 * 202, within(4.0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"network.tcp=false", "semantics=7"})
  void datagramsAreLost(String datagrams) {
    assertThat(failedShare(run("network.loss=2%", datagrams))).isCloseTo(4 * 0.02, within(0.02));
  }

  @Test
  void aRunWithoutRandomLossIsThatOfDatagrams() {
    String faults =
        "faults=[{ at: 1s, for: 2s, crash: { target: s1 } }, { at: 4s, drop: { message: Reply } }]";

    assertThat(run(faults).fingerprint()).isEqualTo(run(faults, "network.tcp=false").fingerprint());
  }

  @ParameterizedTest
  @ValueSource(strings = {"network.fifo=false", "network.tcp=false", "network.tcp=true"})
  void aWrittenScenarioKeepsItsTransport(String transport) {
    Scenario scenario = load("network.loss=2%", transport);
    ScenarioWriter writer = new ScenarioWriter(Scenarios.PROTOCOLS);

    assertThat(Scenarios.parse(writer.printBriefly(scenario))).isEqualTo(scenario);
    assertThat(Scenarios.parse(writer.print(scenario, Optional.empty()))).isEqualTo(scenario);
    assertThat(load("network.tcp=false")).isNotEqualTo(load());
  }

  @Test
  void aRetransmissionMeetsALossThatBeganLater() {
    String brief = "{ at: 1s, for: 100ms, network: { loss: 100% } }";
    String later = "{ at: 1150ms, for: 1s, network: { loss: 100% } }";
    String[] one = {
      "history=full", "operations=[{ at: 1050ms, client: c1, request: { work: 1ms } }]"
    };

    assertThat(meanMillis(run(Scenarios.prepend("faults=[" + brief + "]", one))))
        .isBetween(200.0, 250.0);
    assertThat(meanMillis(run(Scenarios.prepend("faults=[" + brief + ", " + later + "]", one))))
        .isBetween(1400.0, 1500.0);
  }

  @Test
  void retransmissionsOutlastSecondsOfTotalLoss() {
    String loss = "faults=[{ at: 1s, for: 5s, network: { loss: 100% } }]";

    assertThat(failedShare(run(loss, "workload.timeout=20s"))).isZero();
  }

  @Test
  void aLostMessageHoldsUpLaterOnesOnAFifoLink() {
    RunResult ordered = run("network.loss=2%", "network.fifo=true");

    assertThat(failedShare(ordered)).isZero();
    assertThat(meanMillis(ordered)).isGreaterThan(2 * meanMillis(run("network.loss=2%")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResetDoesNotOvertakeALostResponse(boolean isFifo) {
    String fifo = "network.fifo=" + isFifo;
    String stop = "{ at: 1050ms, stop: { target: s1 } }";
    String loss = "{ at: 1s, for: 50ms, network: { from: s1, loss: 100% } }";

    assertThat(failedShare(run(fifo, "faults=[" + loss + ", " + stop + "]")))
        .isEqualTo(failedShare(run(fifo, "faults=[" + stop + "]")));
  }

  @ParameterizedTest
  @CsvSource({"kill, false, 0", "kill, true, 0", "crash, false, 1", "crash, true, 1"})
  void onlyAMachineThatStayedUpRetransmits(String fault, boolean isFifo, double failed) {
    RunResult result =
        run(
            "system.nodes.servers=1",
            "network.fifo=" + isFifo,
            "history=full",
            "operations=[{ at: 1050ms, client: c1, request: { work: 1ms } }]",
            "faults=[{ at: 1s, for: 100ms, network: { from: s1, loss: 100%% } }, { at: 1100ms, for: 50ms, %s: { target: s1 } }]"
                .formatted(fault));

    assertThat(failedShare(result)).isEqualTo(failed);
  }
}
