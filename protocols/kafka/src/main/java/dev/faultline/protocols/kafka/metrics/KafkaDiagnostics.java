package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;
import java.util.List;

/** The types of diagnostic of the protocol {@code kafka}. */
public final class KafkaDiagnostics {
  public static final DiagnosticType PRODUCER_CLOCK =
      new DiagnosticType(
          "kafka/producer-clock",
          Kind.DIFFERENCE,
          "A producer's clock jumps by a second or more, which would also move the timeouts of Kafka's producer.");
  public static final DiagnosticType CONSUMER_CLOCK =
      new DiagnosticType(
          "kafka/consumer-clock",
          Kind.DIFFERENCE,
          "A consumer's clock jumps by enough to endanger its membership in Kafka.");
  public static final DiagnosticType CONTROLLER_CLOCK =
      new DiagnosticType(
          "kafka/controller-clock",
          Kind.DIFFERENCE,
          "A controller's clock jumps by enough to start or delay an election in Kafka.");
  public static final DiagnosticType DAMAGED_RECORDS =
      new DiagnosticType(
          "kafka/damaged-records",
          Kind.DIFFERENCE,
          "A fault can corrupt a broker's log, whose damaged records Kafka may serve.");
  public static final DiagnosticType SLOW_DISK =
      new DiagnosticType(
          "kafka/slow-disk",
          Kind.DIFFERENCE,
          "A slow disk delayed appends or flushes, and would do more harm in Kafka.");
  public static final DiagnosticType BROKER_THROUGHPUT =
      new DiagnosticType(
          "kafka/broker-throughput",
          Kind.DIFFERENCE,
          "Each broker appended over 30 MB/s, where real disks and networks begin to matter.");
  public static final DiagnosticType SOCKET_BUFFERS =
      new DiagnosticType(
          "kafka/socket-buffers",
          Kind.DIFFERENCE,
          "A connection carried more in a round trip than Kafka's default socket buffers allow.");
  public static final DiagnosticType COPY_TIME =
      new DiagnosticType(
          "kafka/copy-time",
          Kind.DIFFERENCE,
          "A wiped broker or a reassignment had to copy only the records of the run.");
  public static final DiagnosticType LOG_RECOVERY =
      new DiagnosticType(
          "kafka/log-recovery",
          Kind.DIFFERENCE,
          "A broker recovered its logs at once after an unclean shutdown, and the result can depend on that.");
  public static final DiagnosticType LEADER_CHANGE =
      new DiagnosticType(
          "kafka/leader-change",
          Kind.DIFFERENCE,
          "A broker took over 100 or more partitions within the default `leaderChange`.");
  public static final DiagnosticType SHARED_FLUSH =
      new DiagnosticType(
          "kafka/shared-flush",
          Kind.DIFFERENCE,
          "A combined node may have lost power after its controller had flushed its broker's logs.");
  public static final DiagnosticType REGISTRATION_TIMEOUT =
      new DiagnosticType(
          "kafka/registration-timeout",
          Kind.DIFFERENCE,
          "A broker waited for its registration for longer than Kafka's does.");
  public static final DiagnosticType KEY_ORDER =
      new DiagnosticType(
          "kafka/key-order",
          Kind.WEAK_EVIDENCE,
          "Partitions were added, and `reordered` does not follow the keys that move.");
  public static final DiagnosticType BATCH_SPLIT =
      new DiagnosticType(
          "kafka/batch-split",
          Kind.DIFFERENCE,
          "Batches were cut to `max.message.bytes` in advance.");
  public static final DiagnosticType PRODUCER_TIMEOUT =
      new DiagnosticType(
          "kafka/producer-timeout",
          Kind.DIFFERENCE,
          "A producer can give up a request sooner than Kafka's.");
  public static final DiagnosticType MAX_BLOCK =
      new DiagnosticType(
          "kafka/max-block",
          Kind.DIFFERENCE,
          "A transactional producer waited for longer than `max.block.ms`.");
  public static final DiagnosticType TRANSACTION_MARKER =
      new DiagnosticType(
          "kafka/transaction-marker",
          Kind.DIFFERENCE,
          "A marker waited for a leader, where Kafka can skip it.");
  public static final DiagnosticType TRANSACTION_LOG =
      new DiagnosticType(
          "kafka/transaction-log",
          Kind.DIFFERENCE,
          "The transaction log lacked in-sync replicas or lost records, from which Kafka recovers later or never.");
  public static final DiagnosticType FENCED_PRODUCER =
      new DiagnosticType(
          "kafka/fenced-producer",
          Kind.DIFFERENCE,
          "A producer went on after its transaction had timed out.");
  public static final DiagnosticType INITIAL_OFFSET =
      new DiagnosticType(
          "kafka/initial-offset",
          Kind.DIFFERENCE,
          "A group without offsets began at 0, where `auto.offset.reset=latest` would skip records.");
  public static final DiagnosticType OFFSET_EXPIRY =
      new DiagnosticType(
          "kafka/offset-expiry",
          Kind.DIFFERENCE,
          "A group kept its offsets after 7 days without members.");
  public static final DiagnosticType BLOCKED_POLL =
      new DiagnosticType(
          "kafka/blocked-poll",
          Kind.DIFFERENCE,
          "A classic group kept polling during a long time without a coordinator.");
  public static final DiagnosticType FAILED_COMMIT =
      new DiagnosticType(
          "kafka/failed-commit",
          Kind.DIFFERENCE,
          "A consumer went on after a commit at which Kafka's throws.");
  public static final DiagnosticType STATIC_MEMBER =
      new DiagnosticType(
          "kafka/static-member",
          Kind.DIFFERENCE,
          "A static member returned within its session, which is fatal with KIP-848.");
  public static final DiagnosticType APPLICATION_START =
      new DiagnosticType(
          "kafka/application-start",
          Kind.DIFFERENCE,
          "A consumer restarted or took over a partition in no time.");
  public static final DiagnosticType SYNC_GROUP =
      new DiagnosticType(
          "kafka/sync-group",
          Kind.DIFFERENCE,
          "A classic group rebalanced without SyncGroup, which would add 100 ms or more.");
  public static final DiagnosticType SPRING_LISTENER =
      new DiagnosticType(
          "kafka/spring-listener",
          Kind.DIFFERENCE,
          "A listener that sends records is faster or safer than Spring's.");
  public static final DiagnosticType FAULT_TARGET =
      new DiagnosticType(
          "kafka/fault-target",
          Kind.WEAK_EVIDENCE,
          "The faults spared a group's coordinator or its busiest member, which are other nodes in Kafka.");
  public static final DiagnosticType UNEVEN_KEYS =
      new DiagnosticType(
          "kafka/uneven-keys",
          Kind.EXPLANATION,
          "Few keys loaded the partitions unevenly in a run with faults, lag or waiting producers.");

  /** Those of {@link ScenarioDifferences}, which a system on an embedded cluster also reports. */
  public static final List<DiagnosticType> BEFORE_RUN =
      List.of(PRODUCER_CLOCK, CONSUMER_CLOCK, CONTROLLER_CLOCK, DAMAGED_RECORDS);

  private KafkaDiagnostics() {}
}
