package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.results.KafkaMetric.CONSUMED;
import static dev.faultline.protocols.kafka.results.KafkaMetric.REPROCESSED;
import static dev.faultline.protocols.kafka.results.KafkaMetric.SKIPPED;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.CONSUMER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where Spring's listener container behaves unlike a plain consumer. */
class SpringListenerTest {
  private static LibraryRun run(String ackMode, String... overrides) {
    String consumer = CONSUMER + "springAckMode=" + ackMode;
    return LibraryRun.runCluster(
        Scenarios.prepend(
            "system.nodes.consumers=1",
            Scenarios.prepend(
                CONSUMER + "enable.auto.commit=false", Scenarios.prepend(consumer, overrides))));
  }

  /** A record takes 1 ms, and its commit two round trips of 2 ms. */
  @ParameterizedTest
  @CsvSource({"record, 190, 201", "batch, 270, 330"})
  void aCommitForEachRecordLimitsTheThroughput(String mode, long least, long most) {
    LibraryRun run = run(mode, "duration=10s", "workload.rate=300/s");
    assertThat(run.count(CONSUMED)).isBetween(least, most);
  }

  @ParameterizedTest
  @CsvSource({"record, 0, 1", "batch, 10, 500"})
  void aKillRepeatsWhatWasNotCommitted(String mode, long least, long most) {
    LibraryRun run =
        run(
            mode,
            "duration=15s",
            "system.config.groups.app.processing=40ms",
            "faults=[{at: 5s, for: 1s, kill: {target: r1}}]");
    assertThat(run.count(REPROCESSED)).isBetween(least, most);
    assertThat(run.count(SKIPPED)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"batch, false", "record, false", "null, true"})
  void thePositionOfAResetIsCommittedBeforeAnyRecord(String mode, boolean skips) {
    LibraryRun run =
        run(
            mode,
            CONSUMER + "auto.offset.reset=latest",
            "workload={ clients: 1, arrivals: { curve: [{ at: 0s, rate: 0/s }, { at: 16s, rate: 0/s }, { at: 16s, rate: 5/s }] } }",
            "faults=[{at: 0s, for: 8s, kill: {target: r1}}, {at: 15s, for: 5s, stop: {target: r1}}]");
    assertThat(run.count(SKIPPED) > 0).isEqualTo(skips);
  }

  @ParameterizedTest
  @CsvSource({
    "record, false, 15s, can lose output, true", "record, false, 1ms, Spring, false",
    "null, false, 15s, Spring, false", "batch, true, 1ms, one for each record, true"
  })
  void differencesOfAListenerThatSendsAreNamed(
      String mode, boolean exactlyOnce, String pause, String words, boolean isNamed) {
    LibraryRun run =
        run(
            mode,
            "workload.rate=3/s",
            "system.config.topics={ events: {}, out: {} }",
            "system.config.groups.app={ topic: events, output: out, exactlyOnce: "
                + exactlyOnce
                + " }",
            "faults=[{at: 8s, for: " + pause + ", pause: {target: b2}}]");
    assertThat(run.diagnostics().contains(words)).isEqualTo(isNamed);
  }
}
