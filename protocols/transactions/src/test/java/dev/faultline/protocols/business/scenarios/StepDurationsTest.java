package dev.faultline.protocols.business.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.InlineTestScenario;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that take time, in each protocol of long transactions. */
class StepDurationsTest {
  private static final InlineTestScenario SHOP =
      new InlineTestScenario(
          """
          duration: 4s
          system:
            protocol: saga
            nodes: 4
            config:
              services: [hotel, bank, mail]
              opening: 100000
              steps:
                - { do: book, undo: cancel, at: hotel, take: 1 room }
                - { do: charge, at: bank, take: 5 money, of: customer, duration: 300ms }
          workload: { service: orders, clients: 50, rate: 20/s, timeout: 30s }
          """);

  static Stream<String> protocols() {
    return Stream.of("saga", "saga-by-events", "try-confirm-cancel")
        .map(name -> "system.protocol=" + name);
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void aServiceWorksOnManyOrdersAtOnce(String protocol) {
    RunResult result = SHOP.run(protocol);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(InlineTestScenario.medianMillis(result)).isBetween(300.0, 320.0);
    assertThat(SHOP.warnings(protocol)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void workOfOrdersThatAreGivenUpOrOfACrashedServiceLeavesNothingBehind(String protocol) {
    RunResult result =
        SHOP.run(
            protocol,
            "system.config.steps[0].duration=0ms..1500ms",
            "system.config.steps[1].duration={ exponential: { mean: 600ms } }",
            "faults=[{ at: 1s, for: 200ms, crash: { target: bank } }, { at: 2s, for: 200ms, crash: { target: n1 } }]");

    assertThat(result.violations()).isEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"saga", "saga-by-events"})
  void theRecoveryHasTimeForALongStepBehindThePivot(String protocol) {
    RunResult result =
        SHOP.run(
            "system.protocol=" + protocol,
            "workload={ clients: 3, rate: 2/s, timeout: 1s }",
            "system.config.steps=[{ do: charge, at: bank, pivot: true }, { do: notify, at: mail, duration: 2m }]");

    assertThat(result.violations()).isEmpty();
  }

  /** The pivot's service is down from 1 s to 3.5 s, and its timeout is 1 s. */
  @ParameterizedTest
  @ValueSource(strings = {"system.config.retry=50ms..100ms", "system.config.steps[1].duration=0s"})
  void aPivotThatHasTimedOutIsNotSentAgain(String setting) {
    RunResult result =
        SHOP.run(
            setting,
            "workload.open=unlimited",
            "faults=[{ at: 1s, for: 2500ms, crash: { target: bank } }]");
    long second = 1_000_000_000;
    ServiceLevels levels = result.traffic().serviceLevels();

    assertThat(result.violations()).isEmpty();
    assertThat(levels.succeeded(second, 2 * second)).isZero();
    assertThat(levels.lost(second, 2 * second)).isPositive();
    assertThat(levels.lost(3 * second, 4 * second)).isZero();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void aStepThatOutlastsItsTimeLimitIsReported(String protocol) {
    assertThat(SHOP.warnings(protocol, "system.config.steps[0].duration=2s"))
        .containsExactly(
            "steps[0].duration: most orders time out, since 'book' times out after 1s; raise timeout");
  }
}
