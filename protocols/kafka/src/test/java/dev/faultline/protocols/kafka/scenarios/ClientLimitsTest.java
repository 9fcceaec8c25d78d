package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.results.KafkaMetric.LOST;
import static dev.faultline.protocols.kafka.results.KafkaMetric.REPROCESSED;
import static dev.faultline.protocols.kafka.results.KafkaMetric.SKIPPED;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.CONSUMER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.PRODUCER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.cluster;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.runCluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.results.KafkaMetric;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of producers, the offsets of consumers, and the transport below both. */
class ClientLimitsTest {
  private static final String ONE_CONSUMER = "system.nodes.consumers=1";

  @Test
  void tcpRetransmitsAfterAShortPartition() {
    String blip = "faults=[{at: 10s, for: 2s, partition: {isolate: b1}}]";
    assertThat(runCluster("duration=15s", blip).slowestSendSeconds()).isBetween(2.0, 4.0);
  }

  /** Each broker leads a partition, and one of them is the coordinator. */
  @ParameterizedTest
  @CsvSource({"b1", "b2", "b3"})
  void aFetchFromASilentLeaderWaitsForTheRequestTimeout(String broker) {
    LibraryRun run =
        runCluster(
            "duration=45s",
            "system.nodes.consumers=1",
            CONSUMER + "session.timeout.ms=10s",
            PRODUCER + "request.timeout.ms=5s",
            "faults=[{at: 10s, for: 20s, crash: {target: " + broker + "}}]");
    assertThat(run.seconds(KafkaMetric.END_TO_END_MAX)).isBetween(18.0, 32.0);
  }

  /** The buffer has room for 20 records, a second's worth. Those of 6 to 9 s wait in vain. */
  @Test
  void aFullBufferFailsSendsAfterMaxBlock() {
    LibraryRun run =
        runCluster(
            "duration=20s",
            "system.config.recordBytes=50000",
            PRODUCER + "buffer.memory=1010000",
            PRODUCER + "max.block.ms=3s",
            "faults=[{at: 6s, for: 10s, stop: {target: [b2, b3]}}]");
    assertThat(run.failures()).containsOnlyKeys("failed: BufferExhaustedException");
    assertThat(run.failures().get("failed: BufferExhaustedException")).isBetween(100L, 200L);
  }

  /** The only batch takes the whole buffer, and lingers for longer than a send may block. */
  @Test
  void aRecordThatFitsAnOpenBatchNeedsNoFreeBuffer() {
    LibraryRun run =
        runCluster(
            "duration=10s",
            "workload.timeout=10s",
            "system.config.recordBytes=100",
            BROKER + "num.partitions=1",
            PRODUCER + "batch.size=16384",
            PRODUCER + "buffer.memory=16384",
            PRODUCER + "linger.ms=2s",
            PRODUCER + "max.block.ms=1s");

    assertThat(run.failures()).isEmpty();
    assertThat(run.slowestSendSeconds()).isBetween(1.9, 2.2);
  }

  /** One lingering batch takes the whole buffer, and the other partitions wait for it. */
  @Test
  void aFullBufferEndsLingering() {
    LibraryRun run =
        runCluster(
            "duration=8s",
            "system.config.recordBytes=100",
            PRODUCER + "buffer.memory=16384",
            PRODUCER + "linger.ms=2s",
            PRODUCER + "max.block.ms=1s");
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void aRecordLargerThanTheBufferIsTooLarge() {
    RunResult result =
        Scenarios.run(
            cluster(
                "duration=7s",
                "recovery=false",
                "system.config.recordBytes=50000",
                PRODUCER + "buffer.memory=40000"));

    assertThat(new LibraryRun(result).failures())
        .containsOnlyKeys("failed: RecordTooLargeException");
  }

  @Test
  void aSendWaitsForTheFirstMetadataOnlyUntilMaxBlock() {
    LibraryRun run =
        runCluster(
            "duration=15s",
            PRODUCER + "max.block.ms=1s",
            "faults=[{at: 0s, for: 10s, partition: [[clients], [brokers]]}]");
    assertThat(run.failures()).containsOnlyKeys("failed: TimeoutException (no metadata)");
  }

  @ParameterizedTest
  @CsvSource({
    "1048576, 3000000, RecordTooLargeException",
    "3000000, 1048588, MessageTooLarge",
    "3000000, 3000000,"
  })
  void aLargeRecordMustFitTheProducerAndTheTopic(int request, int message, String error) {
    LibraryRun run =
        new LibraryRun(
            Scenarios.run(
                cluster(
                    "duration=7s",
                    "recovery=false",
                    "system.config.recordBytes=2000000",
                    PRODUCER + "max.request.size=" + request,
                    "system.config.topics.events.max.message.bytes=" + message)));
    assertThat(run.failures().keySet())
        .isEqualTo(error == null ? Set.of() : Set.of("failed: " + error));
  }

  @Tag("system")
  @ParameterizedTest
  @CsvSource({"1048576", "3000000"})
  void theRecoveryIsShortIfNoRecordFits(int request) {
    RunResult result =
        Scenarios.run(
            cluster(
                "duration=7s",
                "system.config.recordBytes=2000000",
                PRODUCER + "max.request.size=" + request));
    assertThat(result.violations().getFirst().message())
        .containsPattern("within [\\d.]{1,7}s after");
    assertThat(result.violations().getFirst().time()).isLessThan(400_000_000_000L);
  }

  @ParameterizedTest
  @CsvSource({
    "2h, CreateTime, true",
    "50m, CreateTime, false",
    "-2h, CreateTime, false",
    "2h, LogAppendTime, false"
  })
  void timestampsOverAnHourAheadAreRefused(String jump, String type, boolean refused) {
    LibraryRun run =
        runCluster(
            "duration=10s",
            BROKER + "log.message.timestamp.type=" + type,
            "faults=[{at: 6s, for: 2s, clock: {target: c1, jump: " + jump + "}}]");
    assertThat(run.failures().containsKey("failed: InvalidTimestamp")).isEqualTo(refused);
    assertThat(run.count(LOST)).isZero();
  }

  /** The producer's clock is two hours behind, and the consumer is away for a retention check. */
  @ParameterizedTest
  @CsvSource({"CreateTime, true", "LogAppendTime, false"})
  void retentionGoesByTheTimestampType(String type, boolean skips) {
    LibraryRun run =
        runCluster(
            "duration=20s",
            ONE_CONSUMER,
            CONSUMER + "auto.offset.reset=earliest",
            BROKER + "log.message.timestamp.type=" + type,
            BROKER + "log.retention.check.interval.ms=1s",
            "system.config.topics.events.retention.ms=1h",
            "faults=[{at: 0s, clock: {target: c1, jump: -2h}}, {at: 8s, for: 8s, stop: {target: r1}}]");
    assertThat(run.count(SKIPPED) > 0).isEqualTo(skips);
  }

  @ParameterizedTest
  @CsvSource({"latest, 220, 320", "earliest, 0, 0"})
  void aNewGroupStartsWhereAutoOffsetResetSays(String reset, long least, long most) {
    LibraryRun run =
        runCluster(
            "duration=18s",
            ONE_CONSUMER,
            CONSUMER + "auto.offset.reset=" + reset,
            "faults=[{at: 0s, for: 10s, kill: {target: r1}}]");
    assertThat(run.count(SKIPPED)).isBetween(least, most);
  }

  @ParameterizedTest
  @CsvSource({"classic", "consumer"})
  void aGroupThatRunsFromTheStartSkipsNothing(String protocol) {
    LibraryRun run =
        runCluster(
            "duration=12s",
            "system.nodes.consumers=2",
            CONSUMER + "group.protocol=" + protocol,
            CONSUMER + "auto.offset.reset=latest");
    assertThat(run.count(SKIPPED)).isZero();
    assertThat(run.group().processed()).isPositive();
  }

  /** The group has committed an offset that the new leader fills with other records. */
  @Test
  void aCommittedLeaderEpochRevealsATruncation() {
    LibraryRun run =
        runCluster(
            "duration=50s",
            "network.tcp=true",
            "workload.timeout=2m",
            ONE_CONSUMER,
            "system.nodes.brokers=5",
            BROKER + "min.insync.replicas=1",
            CONSUMER + "auto.offset.reset=earliest",
            "system.config.topics.t={partitions: 1, replication.factor: 2, unclean.leader.election.enable: true}",
            "faults=[{at: 6s, for: 12s, stop: {target: b2}}, {at: 15s, for: 25s, stop: {target: r1}}, {at: 16s, for: 30s, stop: {target: b1}}]");
    assertThat(run.count(LOST)).isPositive();
    assertThat(run.count(SKIPPED) > 0).isFalse();
  }

  /** r1 waits 12 s for r2 to rejoin, and then gives up a partition with a sixth of the load. */
  @Test
  void aCooperativeMemberCannotCommitWhileItRejoins() {
    LibraryRun run =
        runCluster(
            "duration=35s",
            "system.nodes.consumers=3",
            BROKER + "num.partitions=6",
            CONSUMER + "partition.assignment.strategy=cooperative-sticky",
            CONSUMER + "enable.auto.commit=false",
            "faults=[{at: 0s, for: 10s, kill: {target: r3}}, {at: 9s, for: 16s, pause: {target: r2}}]");
    assertThat(run.count(REPROCESSED)).isBetween(25L, 80L);
  }

  @ParameterizedTest
  @CsvSource({"12s, true", "3s, false"})
  void aLongWaitForTheBufferIsAProblem(String pause, boolean isProblem) {
    LibraryRun run =
        LibraryRun.runCluster(
            "workload.rate=5/s",
            LibraryRun.PRODUCER + "buffer.memory=32768",
            "faults=[{at: 6s, for: " + pause + ", pause: {target: brokers}}]");
    assertThat(run.text("producer wait")).contains("blocked");
    assertThat(
            run.result().measurements().problems().stream()
                .anyMatch(problem -> problem.summary().startsWith("sends blocked")))
        .isEqualTo(isProblem);
  }
}
