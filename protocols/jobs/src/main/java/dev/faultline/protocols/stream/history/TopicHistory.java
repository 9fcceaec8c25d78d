package dev.faultline.protocols.stream.history;

import dev.faultline.protocols.kafka.KafkaFact;
import dev.faultline.protocols.kafka.KafkaFact.PositionReset;
import dev.faultline.protocols.kafka.KafkaFact.ReplicationFact;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.TransactionMetadata;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.stream.connector.EmbeddedKafkaCluster;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.InputRecord;
import dev.faultline.protocols.stream.connector.WindowResult;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What Kafka has committed to the input topic, the output topic and the transaction log. */
public final class TopicHistory {
  /** Is told of each record once, in the order of its partition. */
  public interface Listener {
    default void inputCommitted(Event event) {}

    /** A result is replicated, and its transaction, if it has one, is committed. */
    default void resultCommitted(WindowResult result) {}

    /** A result can be read at the downstream isolation level. */
    default void resultRead(WindowResult result) {}

    default void transactionChanged(TransactionMetadata transaction) {}
  }

  private final Listener listener;
  private final List<CommittedLog> logs = new ArrayList<>();
  private final List<List<InputRecord>> input = new ArrayList<>();
  private final List<OutputTopicReader> readers = new ArrayList<>();
  private Optional<String> loss = Optional.empty();

  public TopicHistory(EmbeddedKafkaCluster cluster, Listener listener) {
    this.listener = listener;
    for (TopicPartition partition : cluster.layout().partitions()) {
      if (partition.id() < cluster.inputPartitions()) {
        input.add(new ArrayList<>());
        logs.add(new CommittedLog(entry -> readInput(partition.id(), entry)));
      } else if (cluster.layout().topic(partition).isInternal()) {
        logs.add(
            new CommittedLog(entry ->
                listener.transactionChanged(
                    (TransactionMetadata) entry.batch().records().getFirst())));
      } else {
        readers.add(new OutputTopicReader(cluster.config().readsCommitted(), listener));
        logs.add(new CommittedLog(readers.getLast()::read));
      }
    }
  }

  public void on(KafkaFact fact, NodeId node) {
    if (loss.isPresent()) {
      return;
    }
    if (fact instanceof ReplicationFact replication) {
      CommittedLog log = logs.get(replication.partition().id());
      log.on(replication, node);
      if (log.hasLostRecords()) {
        loss = Optional.of("Kafka lost committed records of " + replication.partition());
      }
    } else if (fact instanceof PositionReset reset
        && logs.get(reset.partition().id()).isDeleted(reset.from())) {
      loss = Optional.of("Kafka deleted records of " + reset.partition() + " that the job needed");
    }
  }

  private void readInput(int partition, LogEntry entry) {
    for (LogRecord record : entry.batch().records()) {
      input.get(partition).add(InputRecord.of(record));
      listener.inputCommitted(event(partition, endOffset(partition) - 1));
    }
  }

  /** Says how Kafka lost records, if it did. The history ends at that point. */
  public Optional<String> loss() {
    return loss;
  }

  /** Returns whether a partition has had a leader after that of this epoch. */
  public boolean isDeposed(TopicPartition partition, int leaderEpoch) {
    return leaderEpoch < logs.get(partition.id()).leaderEpoch();
  }

  /** Returns the high watermark of an input partition. */
  public long endOffset(int partition) {
    return input.get(partition).size();
  }

  public Event event(int partition, long offset) {
    InputRecord record = input.get(partition).get((int) offset);
    return new Event(record.key(), record.timestamp(), partition, offset);
  }

  /** Returns all events of the input, partition by partition. */
  public Stream<Event> events() {
    return IntStream.range(0, input.size())
        .boxed()
        .flatMap(partition ->
            LongStream.range(0, endOffset(partition)).mapToObj(offset -> event(partition, offset)));
  }

  /** Visits the results in open transactions, and those that such a transaction holds back. */
  public void forEachUnstable(Consumer<WindowResult> action) {
    readers.forEach(reader -> reader.forEachUnstable(action));
  }

  /** Returns whether all that the leaders of the input and output have appended is replicated. */
  public boolean isFullyCommitted() {
    return logs.subList(0, input.size() + readers.size()).stream()
        .allMatch(CommittedLog::isFullyCommitted);
  }
}
