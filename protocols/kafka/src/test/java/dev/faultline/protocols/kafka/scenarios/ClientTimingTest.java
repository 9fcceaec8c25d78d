package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.results.KafkaMetric.REBALANCES;
import static dev.faultline.protocols.kafka.results.KafkaMetric.REPROCESSED;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.CONSUMER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timeouts and waits that are much shorter than their defaults. */
class ClientTimingTest {
  /** The fourth broker leads only the offsets topic. */
  @Test
  void groupWithAShortSessionSurvivesItsCoordinator() {
    LibraryRun run =
        run(
            "calm",
            "duration=60s",
            "workload.rate=5/s",
            "system.nodes.brokers=4",
            "faults=[{at: 20s, for: 39s, crash: {target: b4}}]",
            CONSUMER + "session.timeout.ms=10000");
    assertThat(run.count(REBALANCES)).isZero();
    assertThat(run.count(REPROCESSED)).isZero();
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "consumer.fetch.max.wait.ms",
        "consumer.fetch.min.bytes",
        "broker.replica.fetch.wait.max.ms"
      })
  void timeAdvancesIfFetchesNeitherWaitNorTravel(String key) {
    LibraryRun run =
        run(
            "calm",
            "duration=7s",
            "measure.from=0s",
            "network.latency=0ms",
            "system.config." + key + "=0");
    assertThat(run.group().processed()).isPositive();
  }
}
