package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.PRODUCER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.runCluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a summary says about producers and connections beside the figures. */
class ProducerDiagnosticsTest {
  private static final String WINDOW = "no TCP window";
  private static final String ONE_PARTITION = BROKER + "num.partitions=1";

  private static String diagnostics(String... overrides) {
    return runCluster(overrides).diagnostics();
  }

  /** Runs one partition on b1 at 20 records a second. */
  private static String diagnosticsOfLoad(int recordBytes, String... overrides) {
    String[] all = overrides;
    for (String each :
        new String[] {
          "duration=10s",
          ONE_PARTITION,
          "system.nodes.consumers=1",
          "system.config.recordBytes=" + recordBytes
        }) {
      all = Scenarios.prepend(each, all);
    }
    return diagnostics(all);
  }

  private static String[] remote(String far) {
    String near = String.join(", ", "b1 b2 b3 k1 k2 k3 c1 r1".replace(far, "").trim().split(" +"));
    return new String[] {
      "network.regions={near: [" + near + "], far: [" + far + "]}",
      "network.matrix={near: {far: 100ms}}"
    };
  }

  @ParameterizedTest
  @CsvSource({"c1, producer c1 to b1", "b3, follower b3 to b1", "r1, consumer r1 to b1"})
  void aRemoteConnectionIsNamedIfItExceedsTheSocketBuffers(String far, String connection) {
    assertThat(diagnosticsOfLoad(100_000, remote(far)))
        .containsOnlyOnce(WINDOW)
        .contains(connection);
    assertThat(diagnosticsOfLoad(2_000, remote(far))).doesNotContain(WINDOW);
  }

  @Test
  void waitingForBandwidthIsNoRoundTrip() {
    assertThat(diagnosticsOfLoad(500_000, "network.bandwidth=100Mbit/s")).doesNotContain(WINDOW);
  }

  @ParameterizedTest
  @CsvSource({"r1, true", "k1, false"})
  void theLatencyOfAFaultCounts(String to, boolean isNamed) {
    String fault =
        "faults=[{at: 6s, for: 3s, network: {from: b1, to: " + to + ", latency: 100ms}}]";
    assertThat(diagnosticsOfLoad(100_000, fault).contains(WINDOW)).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"false, 10000, true", "true, 10000, true", "false, 20000, false"})
  void cutBatchesAreNamed(boolean idempotent, int limit, boolean isNamed) {
    String diagnostics =
        diagnosticsOfLoad(
            4000,
            PRODUCER + "enable.idempotence=" + idempotent,
            PRODUCER + "linger.ms=500",
            BROKER + "message.max.bytes=" + limit);
    assertThat(diagnostics.contains("splits them")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"40000, true", "33554432, false"})
  void aTimeoutIsNamedIfTheBufferIsFull(int bufferMemory, boolean isNamed) {
    String diagnostics =
        diagnostics(
            "duration=15s",
            PRODUCER + "buffer.memory=" + bufferMemory,
            PRODUCER + "request.timeout.ms=3s",
            "faults=[{at: 6s, for: 8s, crash: {target: b1}}]");
    assertThat(diagnostics.contains("buffer was full")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"'[[b5]]', true", "'[[b5, b1, b2]]', false"})
  void aMarkerForAPartitionWithoutLeaderIsNamed(String replicas, boolean isNamed) {
    String diagnostics =
        diagnostics(
            "duration=20s",
            "system.nodes.brokers=5",
            "system.config.commitInterval=5s",
            "system.config.topics.t.replica.assignment=" + replicas,
            PRODUCER + "transactional.id=tx",
            PRODUCER + "request.timeout.ms=1s",
            PRODUCER + "delivery.timeout.ms=2s",
            "faults=[{at: 7s, for: 10s, stop: {target: b5}}]");
    assertThat(diagnostics.contains("marker waited")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({
    "stop, b2, false, false",
    "stop, 'b2, b3', true, false",
    "crash, 'b1, b2, b3', true, true"
  })
  void failuresOfTheTransactionLogAreNamed(
      String fault, String targets, boolean isUnderMinIsr, boolean hasLoss) {
    String diagnostics =
        diagnostics(
            "duration=25s",
            PRODUCER + "transactional.id=tx",
            "faults=[{at: 6s, for: 12s, " + fault + ": {target: [" + targets + "]}}]");
    assertThat(diagnostics.contains("below its minimum ISR")).isEqualTo(isUnderMinIsr);
    assertThat(diagnostics.contains("stay blocked")).isEqualTo(hasLoss);
  }

  @Test
  void aFullBatchThatNoRecordWouldJoinIsNotNamedAsCut() {
    assertThat(
            diagnosticsOfLoad(
                6000,
                "workload.arrivals=constant",
                BROKER + "message.max.bytes=10000",
                "measure.from=0s",
                "workload.rate=2/s"))
        .doesNotContain("splits them");
  }

  @Test
  void aResetOfAnOldBatchIsNoTimeout() {
    assertThat(
            diagnostics(
                "duration=16s",
                ONE_PARTITION,
                PRODUCER + "buffer.memory=40000",
                PRODUCER + "request.timeout.ms=3s",
                "faults=[{at: 6s, for: 9s, stop: {target: [b2, b3]}}, {at: 12s, for: 3s, kill: {target: b1}}]"))
        .doesNotContain("buffer was full");
  }

  @ParameterizedTest
  @CsvSource({"2s, true", "20s, false"})
  void aTransactionThatOutlastsMaxBlockIsNamed(String maxBlock, boolean isNamed) {
    String diagnostics =
        diagnostics(
            "duration=14s",
            PRODUCER + "transactional.id=tx",
            PRODUCER + "max.block.ms=" + maxBlock,
            "faults=[{at: 8s, for: 4s, pause: {target: b2}}]");
    assertThat(diagnostics.contains("max.block.ms")).isEqualTo(isNamed);
  }
}
