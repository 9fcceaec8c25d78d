package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When {@code timeToDetect} holds, and when it does not. */
@Tag("system")
class DetectionGateTest extends GateScenarios {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "system.config.balancers.retries=false",
        "system.config.balancers.retries={ on: [timeout] }",
        "faults=[{ at: 5s, for: 10s, partition: { isolate: [s1, s2] } }]"
      })
  void deadServersThatStayInRotationAreNotDetected(String setting) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { outliers: {} }, balancers: { attemptTimeout: 200ms } }",
                "faults=[{ at: 5s, for: 10s, crash: { target: [s1, s2] } }]",
                setting,
                "checks=[{ timeToDetect: \"< 3s\" }]"))
        .startsWith("VIOLATION")
        .contains(", hit by the", "no detection");
  }

  @Test
  void aCrashThatRetriesTurnIntoSlowAnswersHasToBeDetected() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { check: { interval: 10s, timeout: 1s } },"
                    + " balancers: { attemptTimeout: 500ms, retries: true } }",
                "faults=[{ at: 10s, for: 8s, crash: { target: s1 } }]",
                "checks=[{ timeToDetect: \"< 1s\" }]"))
        .startsWith("VIOLATION");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network: { from: b1, to: s1, loss: 5% }",
        "network: { to: s1, loss: 5% }",
        "drop: { from: b1, to: s1, message: Call, count: 400 }"
      })
  void aFaultOfLinksIsNotDetectedByTheSuspicionOfAnotherNode(String fault) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { check: { interval: 1s, timeout: 500ms } } }",
                "network.tcp=false",
                "faults=[{ at: 5s, for: 20s, "
                    + fault
                    + " }, { at: 5.5s, for: 3s, kill: { target: s2 } }]",
                "checks=[{ timeToDetect: \"< 4s\" }]"))
        .startsWith("VIOLATION");
  }

  @ParameterizedTest
  @ValueSource(strings = {"15s", "0s"})
  void aSlowStartDoesNotHideALaterStall(String warmUp) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ coldStart: 10s, health: { check: { interval: 10s, timeout: 3s } } }",
                "workload={ clients: 2, rate: 120/s, work: 20ms, timeout: 10s }",
                "measure.from=" + warmUp,
                "faults=[{ at: 22s, for: 2s, pause: { target: servers } }]",
                "checks=[{ timeToDetect: \"< 1s\" }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void oneDeadServerOfVeryManyHasToBeDetected() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=12s",
                "system.nodes.servers=250",
                "system.config={ policy: round-robin, health: { check: { interval: 30s } } }",
                "workload.rate=1000/s",
                "faults=[{ at: 5s, crash: { target: s1 } }]",
                "checks=[{ timeToDetect: \"< 2s\" }]"))
        .doesNotStartWith("PASS");
  }

  @Test
  void theObserverOfALinkNeedNotBeSuspected() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { check: { interval: 500ms, timeout: 200ms } } }",
                "network.tcp=false",
                "faults=[{ at: 5s, for: 20s, network: { from: b1, to: s1, loss: 30% } }]",
                "checks=[{ timeToDetect: \"< 5s\" }]"))
        .startsWith("PASS");
  }

  @Test
  void theFirstServerOfAPartitionDoesNotStandForTheOthers() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.nodes.servers=6",
                "system.config={ health: { check: { interval: 4s, timeout: 1s }, outliers: {} } }",
                "workload={ clients: 2, rate: 200/s, work: 10ms, timeout: 300ms }",
                "faults=[{ at: 3s, for: 25s, partition: [[s1, s2, s3], [b1]] }]",
                "checks=[{ timeToDetect: \"< 2s\" }]"))
        .startsWith("VIOLATION")
        .contains(", hit by the partition");
  }
}
