package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.history.Operation;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How slowdowns, pauses, losses and errors act on the steps of a workflow. */
class StepFaultsTest {
  private static final String PAY = "system.config.steps[1].";
  private static final String NO_KEY = PAY + "idempotencyKey=false";
  private static final String ONE_ORDER =
      "operations=[{ at: 1s, client: c1, order: { customer: u1, item: x } }]";

  private static final String SHOP =
      """
      duration: 6s
      system:
        protocol: %s
        nodes: 3
        config:
          services: [shop, bank]
          initialBalance: 10000
          steps:
            - { do: open, undo: drop, at: shop, take: 1 slot }
            - { do: pay, undo: refund, at: bank, take: 7 euro, of: customer, duration: 200ms }
            - { do: close, at: shop }
      workload: { service: orders, clients: 4, rate: 30/s, open: unlimited, timeout: 20s, keys: { count: 500 } }
      """;

  private static Scenario shop(String protocol, String... overrides) {
    return Scenarios.parse(SHOP.formatted(protocol), overrides);
  }

  private static Duration latencyOfOneOrder(String protocol, String faults) {
    Operation order =
        Scenarios.runWithoutViolations(
                shop(protocol, ONE_ORDER, "history=full", "faults=" + faults))
            .history()
            .getFirst();
    assertThat(order.succeeded()).isTrue();
    return Duration.ofNanos(order.completed() - order.invoked());
  }

  private static long duplicates(String... overrides) {
    RunResult result = Scenarios.run(shop("saga", Scenarios.prepend(NO_KEY, overrides)));
    return result
        .measurements()
        .value("duplicatesKept")
        .orElseThrow()
        .knownAmount()
        .orElseThrow()
        .longValue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events", "try-confirm-cancel", "two-phase-commit"})
  void aStepInProgressFollowsTheSpeedOfItsMachine(String protocol) {
    Duration calm = latencyOfOneOrder(protocol, "[]");

    // In 300 ms at a tenth of its speed, the step does 30 ms of its work.
    assertThat(
            latencyOfOneOrder(
                protocol, "[{ at: 1100ms, for: 300ms, slow: { target: bank, factor: 10x } }]"))
        .isCloseTo(calm.plusMillis(270), Duration.ofMillis(10));
    assertThat(latencyOfOneOrder(protocol, "[{ at: 1100ms, for: 300ms, pause: { target: bank } }]"))
        .isCloseTo(calm.plusMillis(300), Duration.ofMillis(10));
    assertThat(latencyOfOneOrder(protocol, "[{ at: 0s, clock: { target: bank, drift: -20% } }]"))
        .isCloseTo(calm, Duration.ofMillis(10));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAY + "duration=800ms",
        PAY + "duration={ lognormal: { median: 150ms, p99: 3s } }",
        "network.latency=1ms..10ms",
        "network.latency=1ms..100ms",
        "faults=[{ at: 0s, delay: { to: n3, message: Do, by: 120ms, count: 10000 } }]",
        "faults=[{ at: 0s, delay: { from: n3, message: Done, by: 190ms, count: 10000 } }]",
        "faults=[{ at: 0s, drop: { to: n3, message: Do, count: 5 } }]",
        "system.config.retry=10ms..20ms",
        "faults=[{ at: 1s, for: 3s, slow: { target: bank, factor: 4x } }]",
        "faults=[{ at: 1s, for: 500ms, pause: { target: bank } }]",
        "faults=[{ at: 1s, for: 3s, disk: { target: bank, sync: 100x } }]",
        "faults=[{ at: 0s, errors: { target: bank, share: 30% } }]"
      })
  void aStepThatIsStillRunningIsNotSentAgain(String override) {
    assertThat(duplicates(override)).isZero();
  }

  @Test
  void aLateReportDoesNotCancelALaterRequest() {
    String faults =
        "faults=[{ at: 0s, drop: { to: n3, message: Do } }, { at: 0s, delay: { message: AttemptFailed, by: 200ms } }]";

    assertThat(duplicates(ONE_ORDER, faults)).isZero();
  }

  @Test
  void aReportOnAnEarlierAttemptIsIgnored() {
    // The second attempt begins after 1.25 s, and the copy of the first report arrives 100 ms
    // later.
    assertThat(
            duplicates(
                ONE_ORDER,
                PAY + "duration=1500ms",
                "system.config.timeout=5s",
                "system.config.attemptTimeout=1s",
                "faults=[{ at: 0s, drop: { to: n3, message: Do } }, { at: 0s, duplicate: { message: AttemptFailed, after: 1300ms } }]"))
        .isOne();
  }

  @Test
  void aStepCompletesAlthoughAProbeOvertakesEveryRequest() {
    String faults = "faults=[{ at: 0s, delay: { to: n3, message: Do, by: 120ms, count: 10000 } }]";

    assertThat(Scenarios.runPassing(shop("saga", NO_KEY, faults)).traffic().answers())
        .containsOnlyKeys("completed");
  }

  @Test
  void aLostResponseCausesOneDuplicate() {
    assertThat(duplicates("faults=[{ at: 1s, drop: { from: n3, message: Done, count: 3 } }]"))
        .isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ", { at: 0s, drop: { to: n3, message: Do } }",
        ", { at: 1s, for: 20ms, errors: { target: bank } }"
      })
  void aRestartedOrchestratorRepeatsARunningStep(String earlierFailure) {
    assertThat(
            duplicates(
                ONE_ORDER,
                PAY + "duration=1s",
                "faults=[{ at: 1500ms, for: 100ms, crash: { target: orchestrator } }%s]"
                    .formatted(earlierFailure)))
        .isOne();
  }

  @Test
  void anExecutedStepThatTimesOutBetweenAttemptsIsCompensated() {
    String faults = "faults=[{ at: 0s, drop: { from: n3, message: Done, count: 100 } }]";

    assertThat(Scenarios.runWithoutViolations(shop("saga", ONE_ORDER, faults)).traffic().answers())
        .containsOnlyKeys("timed out at pay");
  }

  @Test
  void anAttemptTimeoutSendsARunningStepAgain() {
    assertThat(duplicates(ONE_ORDER, "system.config.attemptTimeout=100ms")).isOne();
  }

  @Test
  void aLostRequestIsRetriedWithinItsTimeout() {
    assertThat(latencyOfOneOrder("saga", "[{ at: 0s, drop: { to: n3, message: Do } }]"))
        .isLessThan(Duration.ofMillis(400));
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events", "try-confirm-cancel"})
  void anErrorIsRetriedWithBackoff(String protocol) {
    // The attempts after 0, 50 and 150 ms fail, and the one after 350 ms succeeds.
    assertThat(latencyOfOneOrder(protocol, "[{ at: 1s, for: 300ms, errors: { target: bank } }]"))
        .isCloseTo(latencyOfOneOrder(protocol, "[]").plusMillis(350), Duration.ofMillis(20));
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events", "try-confirm-cancel"})
  void lastingErrorsTimeOrdersOutButRefuseNone(String protocol) {
    RunResult result =
        Scenarios.runWithoutViolations(
            shop(protocol, "faults=[{ at: 1s, for: 3s, errors: { target: bank } }]"));

    assertThat(result.traffic().answers()).containsOnlyKeys("completed", "timed out at pay");
    assertThat(result.computeIdleFaults()).isEmpty();
    assertThat(result.impacts()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          saga             | orchestrator  | expected a target among n2 to n3
          saga             | { random: 1 } | expected a target among n2 to n3
          saga-by-events   | n1            | expected a target among n2 to n3
          two-phase-commit | bank          | two-phase-commit does not simulate error responses
          """)
  void errorsAreRefusedWhereTheyCouldHitNothing(String protocol, String target, String message) {
    assertThatThrownBy(
            () -> shop(protocol, "faults=[{ at: 1s, errors: { target: " + target + " } }]"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }
}
