package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.history.OpenTransactions;
import dev.faultline.protocols.kafka.history.RecordBitSet;
import dev.faultline.protocols.kafka.history.RecordOrderClassifier;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.log.LogRecord.GroupMetadata;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Checks the committed records of one partition against what their producers were promised. */
final class PartitionChecker {
  final TopicPartition partition;
  final ReplicationChecker replication;
  final Set<RecordOrderClassifier.Arrival> excusedArrivals =
      EnumSet.noneOf(RecordOrderClassifier.Arrival.class);

  private final KafkaInvariants invariants;
  private final TransactionChecker transactions;
  private final BiConsumer<LogRecord, Long> onGroupRecord;
  private final boolean waitsForCommit;
  private final boolean isOutput;
  private final boolean promisesNoDuplicates;
  private final RecordOrderClassifier order;
  private final List<LogEntry> log = new ArrayList<>();
  private final OpenTransactions open = new OpenTransactions();
  private final Set<Long> abortedBatches = new HashSet<>();
  private final Map<Long, Integer> markerEpochs = new HashMap<>();

  /** By producer id, the first epoch in which it gave up on a batch. */
  private final Map<Long, Integer> failedEpochs = new HashMap<>();

  private long publishedUpTo;

  PartitionChecker(
      KafkaClusterSetup setup,
      TopicPartition partition,
      RecordBitSet topicRecords,
      TransactionChecker transactions,
      KafkaInvariants invariants,
      BiConsumer<LogRecord, Long> onGroupRecord) {
    this.partition = partition;
    this.invariants = invariants;
    this.transactions = transactions;
    this.onGroupRecord = onGroupRecord;
    this.replication = new ReplicationChecker(setup, partition, invariants, this::committed);
    this.order = new RecordOrderClassifier(topicRecords);
    ProducerConfig producer = setup.config().producer();
    Optional<ResolvedTopicConfig> topic = Optional.of(setup.layout().topic(partition));
    this.isOutput = !setup.plan().inputs().contains(topic.get());
    this.waitsForCommit = producer.acks() == Acks.ALL;
    this.promisesNoDuplicates =
        setup.plan().groups().stream()
            .filter(group -> group.output().equals(topic))
            .findFirst()
            .map(ResolvedConsumerGroup::exactlyOnce)
            .orElse(ConfiguredGuarantees.writesOnce(producer));
  }

  boolean isIntact() {
    return !replication.hasLostCommitted;
  }

  boolean isCommitted(LogPosition position) {
    return replication.tree.contains(replication.committed, position);
  }

  void acknowledged(Acknowledged ack) {
    if (waitsForCommit
        && isIntact()
        && !(isCommitted(ack.end())
            && replication.tree.entryBefore(ack.end()).batch().equals(ack.batch()))) {
      invariants.acknowledgedIsCommitted.violated(
          ViolationMessage.of(
              "the acknowledged batch that ends before offset %d of %s is not committed",
              ack.end().offset(), partition));
    }
  }

  void sendFailed(ProducerEpoch producer) {
    failedEpochs.putIfAbsent(producer.id(), producer.epoch());
  }

  private void committed(LogEntry entry) {
    if (!isIntact()) {
      return;
    }
    log.add(entry);
    if (entry.batch().transactional()) {
      checkNotLate(entry);
    }
    boolean aborts = OpenTransactions.isAbortMarker(entry);
    for (LogEntry decided : open.add(entry)) {
      if (decided.batch().transactional()) {
        transactions.decided(decided.batch().producer(), !aborts, partition);
      }
      if (aborts) {
        abortedBatches.add(decided.baseOffset());
      } else {
        published(decided);
      }
    }
  }

  private void checkNotLate(LogEntry entry) {
    ProducerEpoch producer = entry.batch().producer();
    if (entry.batch().marker() != null) {
      markerEpochs.merge(producer.id(), producer.epoch(), Math::max);
    } else if (producer.epoch() < markerEpochs.getOrDefault(producer.id(), 0)) {
      invariants.noHangingTransaction.violated(
          "offset "
              + entry.baseOffset()
              + " of "
              + partition
              + " belongs to a transaction that a marker had already ended");
    }
  }

  private void published(LogEntry entry) {
    // Markers can end the transactions of two producers in the opposite order to their batches.
    boolean isDecidedLate = entry.baseOffset() < publishedUpTo;
    publishedUpTo = Math.max(publishedUpTo, entry.baseOffset());
    for (LogRecord record : entry.batch().records()) {
      if (record instanceof Data data) {
        RecordOrderClassifier.Arrival arrival = order.add(data);
        boolean isMisplaced =
            arrival == RecordOrderClassifier.Arrival.DUPLICATE
                || (arrival == RecordOrderClassifier.Arrival.REORDERED && !isDecidedLate);
        if (isMisplaced && promisesNoDuplicates) {
          misplaced(entry, arrival);
        }
      } else if (record instanceof GroupOffset || record instanceof GroupMetadata) {
        onGroupRecord.accept(record, entry.baseOffset());
      }
    }
  }

  private void misplaced(LogEntry entry, RecordOrderClassifier.Arrival arrival) {
    ProducerEpoch producer = entry.batch().producer();
    // KIP-360: after a failed send the remaining batches get a new epoch, and are not recognized.
    boolean excused =
        entry.batch().transactional()
            ? isOutput && !transactions.arePromised()
            : producer.epoch() > failedEpochs.getOrDefault(producer.id(), Integer.MAX_VALUE);
    if (excused) {
      excusedArrivals.add(arrival);
    }
    String batch = "the batch at offset " + entry.baseOffset() + " of " + partition;
    if (!excused && arrival == RecordOrderClassifier.Arrival.DUPLICATE) {
      invariants.noDuplicates.violated(batch + " repeats an earlier record");
    } else if (!excused && !producer.isNone()) {
      invariants.partitionOrder.violated(
          ViolationMessage.of(
              "%s was written out of order, after a later record of its producer", batch));
    }
  }

  /** Returns the first offset from this one on that a consumer has to process, or the log's end. */
  long nextRecord(long offset, boolean readsCommitted) {
    for (int i = LogEntry.indexOf(log, offset); i < log.size(); i++) {
      LogEntry entry = log.get(i);
      if (!entry.batch().transactional()
          || (entry.batch().marker() == null
              && !(readsCommitted && abortedBatches.contains(entry.baseOffset())))) {
        return Math.max(offset, entry.baseOffset());
      }
    }
    return log.isEmpty() ? 0 : log.getLast().endOffset();
  }

  long readableEnd(boolean readsCommitted) {
    return Math.min(
        replication.committed.offset(), readsCommitted ? open.firstOffset() : Long.MAX_VALUE);
  }

  boolean hasOpenTransaction() {
    return open.firstOffset() != Long.MAX_VALUE;
  }

  void checkCaughtUp() {
    replication.checkCaughtUp();
    if (transactions.mustEnd() && hasOpenTransaction()) {
      String message =
          "the transaction at offset " + open.firstOffset() + " of " + partition + " never ended";
      invariants.noHangingTransaction.violated(message);
      invariants.catchesUp.violated(message);
    }
  }
}
