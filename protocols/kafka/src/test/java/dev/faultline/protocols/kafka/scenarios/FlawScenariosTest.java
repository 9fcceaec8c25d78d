package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.results.KafkaMetric.LOST;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library's flaw scenarios owe their violations to the flaw. */
class FlawScenariosTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "a03-truncates-to-high-watermark",
        "a07-last-replica-standing",
        "a08-out-of-sync-leader",
        "a09-hanging-transaction",
        "a10-commits-before-processing"
      })
  void passesWithoutTheFlaw(String name) {
    assertThat(run("flaw-" + name, "system.flaw=none").count(LOST)).isZero();
  }
}
