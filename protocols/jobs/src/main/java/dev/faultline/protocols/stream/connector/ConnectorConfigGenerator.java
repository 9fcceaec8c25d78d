package dev.faultline.protocols.stream.connector;

import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.IsolationLevel;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.KafkaConfigGenerator;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.config.SettingsBuilder;
import dev.faultline.protocols.kafka.config.TopicConfig;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Draws the settings of the connector for a campaign. Kafka loses no data with them, because the
 * output of a job cannot be checked after such a loss.
 */
final class ConnectorConfigGenerator {
  /** Enough to write the results of a whole run in the smallest batches. */
  private static final Duration BACKLOG_TIMEOUT = Duration.ofMinutes(5);

  private ConnectorConfigGenerator() {}

  static ConnectorConfig draw(List<NodeId> servers, SeededRandom random) {
    KafkaConfigGenerator kafka = new KafkaConfigGenerator(KafkaConfig.DEFAULT, servers, random);
    boolean transactional = random.at("transactional").chance(0.6);
    DeliveryGuarantee otherwise =
        random.at("flushesSink").chance(0.8)
            ? DeliveryGuarantee.AT_LEAST_ONCE
            : DeliveryGuarantee.NONE;

    return new ConnectorConfig(
        transactional ? DeliveryGuarantee.EXACTLY_ONCE : otherwise,
        transactional && random.at("downstream").chance(0.85)
            ? IsolationLevel.READ_COMMITTED
            : IsolationLevel.READ_UNCOMMITTED,
        eventDelay(random.at("eventDelay")),
        ConnectorConfig.DEFAULT.recordBytes(),
        new ConnectorConfig.Topics(
            topic(random.at("input").between(1, 4)), topic(random.at("output").between(1, 2))),
        broker(kafka.broker(), random),
        producer(kafka.producer(false, transactional), random),
        consumer(kafka.consumer(false, false)));
  }

  /**
   * A restarted job passes the results of its whole backlog to the producer at once. If they
   * outlast a timeout, the next attempt has the same backlog. So either batches are large or
   * timeouts are long.
   */
  private static ProducerConfig producer(ProducerConfig drawn, SeededRandom random) {
    SettingsBuilder<ProducerConfig> producer = SettingsBuilder.from(drawn);
    if (random.at("smallBatches").chance(0.35)) {
      return producer
          .set("batch.size", random.at("batchSize").pick(List.of(300, 300, 1_000, 16_384)))
          .set("delivery.timeout.ms", BACKLOG_TIMEOUT)
          .set("transaction.timeout.ms", BACKLOG_TIMEOUT)
          .build();
    }
    if (random.at("longTransactions").chance(0.7)) {
      producer.set("transaction.timeout.ms", Duration.ofSeconds(30));
    }
    return producer.set("batch.size", ConnectorConfig.LARGE_BATCH_BYTES).build();
  }

  private static Distribution eventDelay(SeededRandom random) {
    return random.chance(0.3)
        ? ConnectorConfig.DEFAULT.eventDelay()
        : new Distribution.Uniform(
            new DurationRange(
                Duration.ZERO, Duration.ofMillis(random.at("most").between(10, 300))));
  }

  private static TopicConfig topic(int partitions) {
    return SettingsBuilder.from(TopicConfig.DEFAULT).set("partitions", partitions).build();
  }

  private static BrokerConfig broker(BrokerConfig drawn, SeededRandom random) {
    SettingsBuilder<BrokerConfig> broker = SettingsBuilder.from(drawn);
    // Without a failover, a partition is offline for the whole of a fault, so that sinks time out.
    if (random.at("unreplicated").chance(0.2)) {
      broker
          .set("default.replication.factor", 1)
          .set("min.insync.replicas", 1)
          .set("transaction.state.log.replication.factor", 1)
          .set("transaction.state.log.min.isr", 1);
    }
    return broker
        .set("log.flush.interval.messages", 1L)
        .set("unclean.leader.election.enable", false)
        .clear("log.roll.ms")
        .clear("log.retention.ms")
        .set("log.retention.bytes", -1L)
        .build();
  }

  /** Keeps the settings that matter to a consumer without a group. */
  private static ConsumerConfig consumer(ConsumerConfig drawn) {
    return SettingsBuilder.from(ConsumerConfig.DEFAULT)
        .setPresent(drawn.connection())
        .set("max.poll.records", drawn.maxPollRecords())
        .set("auto.offset.reset", drawn.autoOffsetReset())
        .set("fetch.max.wait.ms", drawn.fetchMaxWait())
        .set("fetch.min.bytes", drawn.fetchMinBytes())
        .set("max.partition.fetch.bytes", drawn.maxPartitionFetchBytes())
        .build();
  }
}
