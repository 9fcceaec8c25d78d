package dev.faultline.protocols.coap.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.check.Verdict;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the figures of {@code coap} with their formulas, and checks its limits. */
class CoapFiguresTest {
  @Test
  void aDefaultTimeoutThatEndsOperationsFirstCausesAWarning() {
    String scenario =
        "{ duration: 1s, system: { protocol: coap }, workload: { clients: 1, rate: 1/s } }";
    assertThat(Scenarios.settingWarnings(Scenarios.parse(scenario))).isEmpty();
    assertThat(
            Scenarios.settingWarnings(Scenarios.parse(scenario, "system.config.MAX_RETRANSMIT=5")))
        .singleElement()
        .asString()
        .contains("set workload.timeout above MAX_TRANSMIT_WAIT, which is 189s");
  }

  private static Scenario load(String name, String... overrides) {
    return Scenarios.load("coap/" + name, overrides);
  }

  private static RunResult run(String name, String... overrides) {
    RunResult result = Scenarios.run(load(name, overrides));
    assertThat(result.verdict()).as("%s", result.violations()).isEqualTo(Verdict.PASS);
    return result;
  }

  private static double figure(RunResult result, String key) {
    return result.measurements().value(key).orElseThrow().knownAmount().orElseThrow();
  }

  @Tag("system")
  @ParameterizedTest
  @CsvSource({"10, 100000", "50, 10000"})
  void givesUpWhenFiveRoundTripsFail(int lossPercent, int exchanges) {
    RunResult result =
        run(
            "lossy-link",
            "network.loss=" + lossPercent + "%",
            "duration=" + (exchanges + 93) + "s",
            "checks=[coap]");
    double roundTripFails = 1 - Math.pow(1 - lossPercent / 100.0, 2);
    double expected = Math.pow(roundTripFails, 5);
    double standardError = Math.sqrt(expected * (1 - expected) / exchanges);

    assertThat(figure(result, "givenUp")).isCloseTo(expected, within(3 * standardError));
    assertThat(figure(result, "transmissionsPerExchange"))
        .isCloseTo((1 - expected) / (1 - roundTripFails), withinPercentage(2));
  }

  /** The first acknowledgement is lost, or a copy is late; the post is at 1s. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          volatile | drop: { from: n1 } }, { at: 2s, for: 10ms, crash: { target: n1 } | 1 | 0 | 1
          durable  | drop: { from: n1 } }, { at: 2s, for: 10ms, crash: { target: n1 } | 1 | 1 | 0
          durable  | duplicate: { to: n1, after: 246s }                               | 0 | 1 | 0
          durable  | duplicate: { to: n1, after: 248s }                               | 0 | 0 | 1
          """)
  void countsDuplicates(
      String cache, String faults, double retransmissions, double detected, double stored) {
    RunResult result =
        run(
            "flaw-u01-short-deduplication",
            "system={ protocol: coap, nodes: 1, config: { deduplication: " + cache + " } }",
            "duration=5m",
            "faults=[{ at: 0s, " + faults + " }]",
            "expect=pass");

    assertThat(
            Stream.of("retransmissions", "duplicatesDetected", "duplicatesStored")
                .map(key -> figure(result, key)))
        .containsExactly(retransmissions, detected, stored);
  }

  @Test
  void anIdThatIsReusedAtOnceCollidesIfItsFirstUseArrivedLate() {
    RunResult result =
        run(
            "flaw-u02-message-id-wraps",
            "system={ protocol: coap, nodes: 1, config: { messageIdBits: 1 } }",
            "duration=5m",
            "faults=[{ at: 0s, delay: { to: n1, by: 500ms } }]",
            "expect=pass");

    assertThat(figure(result, "messageIdCollisions")).isEqualTo(1);
    assertThat(figure(result, "messageIdWaits")).isEqualTo(2);
  }

  @Test
  void byDefaultAnOperationOutlastsItsExchange() {
    assertThat(
            load("calm", "workload={ clients: 1 }")
                .prepare(Scenarios.PROTOCOLS)
                .settings()
                .workload()
                .orElseThrow()
                .timeout())
        .isGreaterThan(CoapConfig.DEFAULT.maxTransmitWait());
  }

  @Test
  void aRunShorterThanMaxTransmitWaitHasNoShareOfExchangesGivenUp() {
    assertThat(
            run("calm", "duration=90s").measurements().value("givenUp").orElseThrow().knownAmount())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ACK_TIMEOUT: 0s                     | at least 1ms
          ACK_RANDOM_FACTOR: 0.9              | expected 1 to 10
          NSTART: 0                           | expected 1 to 65536
          messageIdBits: 17                   | expected 1 to 16
          MAX_RETRANSMIT: 20, ACK_TIMEOUT: 1h | at most 100 days
          MAX_RETRANSMITS: 2                  | 'MAX_RETRANSMIT'
          """)
  void rejectsBadSettingsAtTheirPlace(String settings, String message) {
    String yaml = "duration: 1s\nsystem:\n  protocol: coap\n  config: { " + settings + " }";

    assertThatThrownBy(
            () -> new ScenarioLoader(Scenarios.PROTOCOLS).parse(yaml, "bad.yaml", List.of()))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("bad.yaml:4:", message);
  }
}
