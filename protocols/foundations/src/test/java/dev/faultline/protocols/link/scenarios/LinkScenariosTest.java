package dev.faultline.protocols.link.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol {@code link} as scenarios use it. */
class LinkScenariosTest {
  private static Scenario load(String name, String... overrides) {
    return Scenarios.load("link/" + name, overrides);
  }

  private static RunResult run(String name, String... overrides) {
    return Scenarios.run(load(name, overrides));
  }

  private static double figure(RunResult result, String key) {
    return result.measurements().value(key).orElseThrow().knownAmount().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          selective-repeat | window: 5          | expected at most 4 for selective-repeat with 3-bit
          go-back-n        | window: 8          | expected at most 7 for go-back-n with 3-bit
          go-back-n        | modulus: 49        | expected a prime such as 251, got 49
          go-back-n        | bitErrors: 65      | expected 1 to 64
          go-back-n        | frameLifetime: 1ms | at least 50ms
          """)
  void badSettingsAreRefusedWithTheirLine(String scheme, String setting, String message) {
    String yaml =
        """
        system:
          protocol: link
          config:
            scheme: %s
            sequenceBits: 3
            %s
        """
            .formatted(scheme, setting);
    assertThatThrownBy(() -> new ScenarioLoader(Scenarios.PROTOCOLS).parse(yaml, "bad", List.of()))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("bad:6:", message);
  }

  @ParameterizedTest
  @CsvSource({
    "flaw-w01-window-too-large, window=2",
    "flaw-w02-alternating-bit, ordered=false",
    "flaw-w02-alternating-bit, ordered=true",
    "flaw-w03-restart-reuses-numbers, ordered=false",
    "weak-checksum, checksum=crc32c"
  })
  void theCorrectLinkSurvivesTheSameFaults(String name, String setting) {
    assertThat(run(name, "system.flaw=null", "expect=pass", "system.config." + setting).verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void figuresCountEachFrameAfterTheWarmUp() {
    RunResult result =
        run(
            "calm",
            "duration=4s",
            "measure.from=1s",
            "workload={ clients: 2, rate: 20/s, arrivals: constant }",
            "faults=[{ at: 0s, corrupt: { message: Data } }, { at: 1500ms, corrupt: { message: Data, count: 3 } }, { at: 2s, delay: { message: Ack, by: 1s } }]");
    assertThat(figure(result, "corruptFrames")).isEqualTo(3);
    assertThat(figure(result, "undetectedErrors")).isZero();
    assertThat(figure(result, "lateFrames")).isOne();
    assertThat(figure(result, "retransmissions")).isEqualTo(4.0 / 64);
    assertThat(figure(result, "utilization")).isEqualTo(0.01);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "[{ from: c1, loss: 0% }]"})
  void jitterCausesNoLossOnAnOrderedLink(String links) {
    RunResult result =
        run(
            "sliding-window",
            "duration=1s",
            "network={ latency: 1ms..4ms, links: " + links + " }",
            "system.config.ordered=true");
    assertThat(figure(result, "retransmissions")).isZero();
    assertThat(figure(result, "utilization")).isGreaterThan(0.99);
  }

  @Test
  void aNoteSaysWhenSequenceNumbersLimitThroughput() {
    assertThat(run("calm", "duration=1s").measurements().notes()).isEmpty();
    assertThat(run("calm", "duration=1s", "system.config.sequenceBits=3").measurements().notes())
        .singleElement()
        .asString()
        .contains("messages of a link to 4 per 2.2s");
  }

  @Test
  void aSyncOfASenderCanTriggerAFault() {
    RunResult result =
        run(
            "calm",
            "duration=1s",
            "faults=[{ on: { disk: after-sync, node: c1 }, corrupt: { message: Data } }]");
    assertThat(figure(result, "corruptFrames")).isOne();
  }

  @Test
  void sendsBeyondTheCapacityOfALinkAreDropped() {
    RunResult result =
        run(
            "calm",
            "duration=2s",
            "measure.from=1s",
            "system.config.frameTime=10ms",
            "workload={ clients: 1, rate: 250/s, arrivals: constant, timeout: 100ms }");
    assertThat(figure(result, "droppedSends")).isEqualTo(150);
  }

  @ParameterizedTest
  @CsvSource({"50ms, 1", "200ms, 0"})
  void warnsIfOperationsTimeOutBeforeFrames(String timeout, int warnings) {
    var run = load("calm", "workload.timeout=" + timeout).prepare(Scenarios.PROTOCOLS);
    assertThat(run.deployment().misfits(run.settings())).hasSize(warnings);
  }

  @Test
  void figuresShowWhatTheWeakChecksumMisses() {
    RunResult result = run("weak-checksum", "system.config.errorSample='12345678'");
    assertThat(figure(result, "undetectedErrors")).isOne();
    assertThat(figure(result, "missedDoubleErrors")).isEqualTo(55);
  }
}
