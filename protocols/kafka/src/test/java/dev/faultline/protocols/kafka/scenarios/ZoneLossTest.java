package dev.faultline.protocols.kafka.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.results.KafkaMetric;
import org.junit.jupiter.api.Test;

/** The loss of a zone, which stops several brokers but only one replica of each partition. */
class ZoneLossTest {
  @Test
  void writesResumeBeforeTheZoneIsBack() {
    LibraryRun run = LibraryRun.run("zone-loss");

    assertThat(run.count(KafkaMetric.LOST)).isZero();
    assertThat(run.log().leaderless()).hasSize(2);
    assertThat(run.log().belowMinInSync()).isEmpty();
    assertThat(run.seconds(KafkaMetric.LEADERLESS)).isBetween(7.0, 15.0);
    assertThat(run.slowestSendSeconds()).isBetween(30.0, 35.0);
  }
}
