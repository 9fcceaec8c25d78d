package dev.faultline.protocols.stream.scenarios;

import static dev.faultline.protocols.stream.scenarios.JobRun.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backlog in small batches needs long timeouts. */
@Tag("system")
class StreamBacklogTest {
  private static JobRun afterOutage(int deliveryTimeoutMillis) {
    return JobRun.run(
        "task-manager-crash",
        "duration=30s",
        "faults=[{ at: 5s, for: 20s, crash: { target: taskmanagers } }]",
        CONFIG + "window={ size: 1s, slide: 200ms }",
        CONFIG + "flink.restart-strategy.type=fixed-delay",
        CONFIG + "flink.restart-strategy.fixed-delay.attempts=4",
        CONFIG
            + "producer={ batch.size: 300, max.in.flight.requests.per.connection: 1, request.timeout.ms: 200 }",
        CONFIG + "producer.delivery.timeout.ms=" + deliveryTimeoutMillis);
  }

  @Test
  void aBacklogThatOutlastsTheDeliveryTimeoutFailsEveryAttempt() {
    JobRun expired = afterOutage(300);
    assertThat(expired.whyUndecided("stream/catches-up").orElseThrow())
        .contains("failed permanently");
    assertThat(afterOutage(30_000).result().verdict()).isEqualTo(Verdict.PASS);
  }

  /** Each record has 100 results, and the sink writes one in each round trip. */
  private static JobRun withSlowSink() {
    return JobRun.run(
        "calm",
        "duration=6s",
        "workload={ clients: 1, rate: 20/s, keys: { count: 1000 } }",
        CONFIG + "window={ size: 1s, slide: 10ms }",
        JobRun.GUARANTEE + "none",
        CONFIG + "flink.parallelism.default=1",
        CONFIG + "flink.taskmanager.memory.segment-size=300B",
        CONFIG
            + "producer={ batch.size: 200, buffer.memory: 2000, max.request.size: 2000, max.block.ms: 500,"
            + " max.in.flight.requests.per.connection: 1 }");
  }

  @Test
  void aFullProducerBufferCausesBackPressureAndNoFailure() {
    JobRun blocked = withSlowSink();
    assertThat(blocked.figure("backPressure")).isGreaterThan(0.1);
    assertThat(blocked.figure("restarts")).isZero();
    assertThat(blocked.result().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void theRecoveryBoundAllowsARequestForEachResult() {
    Scenario scenario =
        JobRun.load(
            "calm",
            CONFIG + "window={ size: 1s, slide: 10ms }",
            CONFIG + "producer.batch.size=100");
    // A record is in 100 windows, and a replicated write takes four messages of 1 ms.
    assertThat(scenario.prepare(Scenarios.PROTOCOLS).deployment().recovery().catchUp())
        .isGreaterThan(Duration.ofMillis(400));
  }

  @Test
  void campaignsDrawSmallBatchesWithLongTimeouts() {
    List<NodeId> servers = JobRun.servers();
    assertThat(
            IntStream.range(0, 50)
                .mapToObj(
                    seed -> StreamConfig.DEFAULT.draw(servers, SeededRandom.of("test", seed))))
        .filteredOn(config ->
            config.connector().isTransactional()
                && config.connector().producer().batchSize() <= 1_000)
        .isNotEmpty()
        .allSatisfy(config -> {
          ProducerConfig producer = config.connector().producer();
          assertThat(
                  List.of(
                      producer.deliveryTimeout(),
                      producer.transactionTimeout(),
                      config.flink().checkpointTimeout()))
              .allMatch(timeout -> timeout.toMinutes() >= 1);
        });
  }
}
