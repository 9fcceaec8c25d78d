package dev.faultline.protocols.stream.config;

import static dev.faultline.protocols.stream.config.FlinkConfig.CHECKPOINTING;
import static dev.faultline.protocols.stream.config.FlinkConfig.EXPONENTIAL_DELAY;
import static dev.faultline.protocols.stream.config.FlinkConfig.FIXED_DELAY;
import static dev.faultline.protocols.stream.config.FlinkConfig.NETWORK_MEMORY;

import dev.faultline.protocols.kafka.config.SettingsBuilder;
import dev.faultline.protocols.stream.connector.ConnectorConfig;
import dev.faultline.protocols.stream.connector.DeliveryGuarantee;
import dev.faultline.protocols.stream.connector.EmbeddedKafkaCluster;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Draws a valid configuration for a campaign. All times are near the time scale of the Kafka
 * cluster, and buffers are small, so that timeouts and back pressure occur within a short run.
 */
final class StreamConfigGenerator {
  private final ConnectorConfig connector;
  private final List<NodeId> servers;
  private final SeededRandom random;
  private final SettingsBuilder<FlinkConfig> flink = SettingsBuilder.from(FlinkConfig.DEFAULT);

  StreamConfigGenerator(ConnectorConfig connector, List<NodeId> servers, SeededRandom random) {
    this.connector = connector;
    this.servers = servers;
    this.random = random;
  }

  StreamConfig draw() {
    boolean idleness = chance("detectsIdleness", 0.6);
    drawParallelism(idleness);
    if (connector.guarantee() != DeliveryGuarantee.NONE || chance("checkpoints", 0.7)) {
      drawCheckpoints();
    }
    drawFailover();
    drawChannels();
    Duration size = time("window", 0.1, 1.5);
    Duration slide = Duration.ofMillis(size.toMillis() / random.at("overlap").between(2, 3));
    FlinkConfig options = flink.build();
    return new StreamConfig(
        options,
        new WindowConfig(size, chance("sliding", 0.3) ? Optional.of(slide) : Optional.empty()),
        timeOrZero("outOfOrderness", 0.85, 0.02, 1),
        idleness ? Optional.of(time("idleness", 0.2, 2)) : Optional.empty(),
        processingTime(options),
        timeOrZero("upload", 0.6, 0.005, 0.5),
        timeOrZero("restore", 0.3, 0.01, 0.5),
        connector);
  }

  /** If full buffers outlast the checkpoint timeout, a job with a backlog restarts for ever. */
  private Duration processingTime(FlinkConfig options) {
    Duration longest =
        options
            .checkpointTimeout()
            .dividedBy(3 * options.maxRecordsBeforeBarrier(connector.recordBytes()));
    return Collections.min(List.of(timeOrZero("processing", 0.6, 0.001, 0.02), longest));
  }

  /** Without idleness, a source subtask that has no partition would stop all windows. */
  private void drawParallelism(boolean idleness) {
    int wanted = pick("parallelism", List.of(1, 2, 2, 2, 3, 3, 4));
    int parallelism =
        idleness
            ? wanted
            : Math.min(wanted, new EmbeddedKafkaCluster(connector, servers).inputPartitions());
    int needed = Math.ceilDiv(parallelism, StreamConfig.TASK_MANAGERS.among(servers).size());
    flink
        .set("parallelism.default", parallelism)
        .set("taskmanager.numberOfTaskSlots", needed + (chance("spareSlot", 0.3) ? 1 : 0));
  }

  private void drawCheckpoints() {
    flink
        .set(CHECKPOINTING + "interval", time("interval", 0.2, 1.5))
        .set(CHECKPOINTING + "timeout", checkpointTimeout())
        .set(CHECKPOINTING + "min-pause", timeOrZero("pause", 0.25, 0.05, 1))
        .set(
            CHECKPOINTING + "tolerable-failed-checkpoints", pick("tolerable", List.of(0, 0, 1, 3)));
    if (chance("unaligned", 0.25)) {
      flink.set(CHECKPOINTING + "unaligned.enabled", true);
      return;
    }
    flink.set(
        CHECKPOINTING + "max-concurrent-checkpoints", pick("concurrent", List.of(1, 1, 2, 3)));
    if (chance("atLeastOnce", 0.2)) {
      flink.set(CHECKPOINTING + "mode", CheckpointingMode.AT_LEAST_ONCE);
    }
  }

  /** A checkpoint waits until the sink has written its backlog, which is slow in small batches. */
  private Duration checkpointTimeout() {
    return connector.producer().batchSize() < ConnectorConfig.LARGE_BATCH_BYTES
        ? connector.producer().deliveryTimeout()
        : time("timeout", 1.5, 6);
  }

  /**
   * Restarts are rarely limited, because a job that fails permanently leaves its seed undecided.
   */
  private void drawFailover() {
    flink
        .set("heartbeat.interval", time("heartbeat", 0.2, 0.33))
        .set("heartbeat.timeout", time("heartbeatTimeout", 1, 3))
        .set("heartbeat.rpc-failure-threshold", pick("refusals", List.of(-1, 1, 2, 2)));
    if (chance("neverRestarts", 0.0005)) {
      flink.set("restart-strategy.type", RestartStrategy.NONE);
    } else if (chance("fixedDelay", 0.5)) {
      flink
          .set("restart-strategy.type", RestartStrategy.FIXED_DELAY)
          .set(
              FIXED_DELAY + "attempts",
              chance("fewAttempts", 0.005)
                  ? random.at("attempts").between(1, 3)
                  : Integer.MAX_VALUE)
          .set(FIXED_DELAY + "delay", timeOrZero("delay", 0.9, 0.02, 1));
    } else {
      flink
          .set("restart-strategy.type", RestartStrategy.EXPONENTIAL_DELAY)
          .set(EXPONENTIAL_DELAY + "initial-backoff", time("backoff", 0.02, 0.3))
          .set(EXPONENTIAL_DELAY + "max-backoff", time("maxBackoff", 0.3, 1))
          .set(EXPONENTIAL_DELAY + "backoff-multiplier", pick("multiplier", List.of(1.5, 2.0, 4.0)))
          .set(EXPONENTIAL_DELAY + "jitter-factor", pick("jitter", List.of(0.0, 0.1, 0.5)))
          .set(EXPONENTIAL_DELAY + "reset-backoff-threshold", time("reset", 1, 20));
      if (chance("fewAttempts", 0.005)) {
        flink.set(
            EXPONENTIAL_DELAY + "attempts-before-reset-backoff",
            random.at("attempts").between(1, 3));
      }
    }
  }

  private void drawChannels() {
    long records = pick("bufferRecords", List.of(2, 5, 20, 300));
    flink
        .set("pipeline.auto-watermark-interval", time("watermarks", 0.05, 0.4))
        .set("execution.buffer-timeout.interval", timeOrZero("flush", 0.85, 0.02, 0.3))
        .set("taskmanager.memory.segment-size", new DataSize(records * connector.recordBytes()))
        .set(NETWORK_MEMORY + "buffers-per-channel", random.at("exclusive").between(1, 2))
        .set(NETWORK_MEMORY + "floating-buffers-per-gate", pick("floating", List.of(0, 2, 8)));
  }

  private Duration timeOrZero(String name, double probability, double least, double most) {
    return random.at(name).at("positive").chance(probability)
        ? time(name, least, most)
        : Duration.ZERO;
  }

  private Duration time(String name, double least, double most) {
    return random.at(name).multipleOf(connector.timeScale(), least, most);
  }

  private boolean chance(String name, double probability) {
    return random.at(name).chance(probability);
  }

  private <T> T pick(String name, List<T> values) {
    return random.at(name).pick(values);
  }
}
