package dev.faultline.protocols.kafka.metrics;

import static dev.faultline.protocols.kafka.config.KafkaCorrection.UNACKNOWLEDGED_WRITES_NEVER_TIME_OUT;

import dev.faultline.figures.Caveats;
import dev.faultline.protocols.kafka.KafkaFact.BatchCut;
import dev.faultline.protocols.kafka.KafkaFact.FailedWithUnknownOutcome;
import dev.faultline.protocols.kafka.KafkaFact.MarkerAwaitsLeader;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.TimedOutWithFullBuffer;
import dev.faultline.protocols.kafka.KafkaFact.TransactionCallOverdue;
import dev.faultline.protocols.kafka.KafkaFact.TransactionTimedOut;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.trace.Fact;
import dev.faultline.trace.FaultStarted;
import java.util.List;
import java.util.Set;

/**
 * Names the differences from Kafka's producer that may have made this run's result too optimistic.
 */
final class ProducerCaveatCollector {
  /** In the order in which they are shown. */
  private enum Kind {
    ACKS,
    SPLIT,
    LATE_TIMEOUT,
    UNKNOWN_OUTCOME,
    MAX_BLOCK,
    MARKER,
    LOST_TRANSACTIONS,
    COMPLETION,
    FENCED_PRODUCER
  }

  private final Caveats<Kind> caveats = new Caveats<>();
  private final ClusterLayout layout;
  private final boolean timesOutWithoutAcks;

  ProducerCaveatCollector(ClusterLayout layout) {
    this.layout = layout;
    this.timesOutWithoutAcks =
        layout.plan().config().producer().acks() == Acks.NONE
            && !UNACKNOWLEDGED_WRITES_NEVER_TIME_OUT.appliesIn(layout.environment().semantics());
  }

  void on(Fact fact) {
    switch (fact) {
      case BatchCut(TopicPartition partition) ->
          caveats.add(
              Kind.SPLIT,
              "batches for "
                  + partition
                  + " were cut to max.message.bytes in advance; Kafka splits them after a refusal, which "
                  + (layout.plan().config().producer().isIdempotent()
                      ? "delays them, and can fail more sends"
                      : "delays and can reorder records"));
      case FailedWithUnknownOutcome(String error) ->
          caveats.add(
              Kind.UNKNOWN_OUTCOME,
              "sends that ended with "
                  + error
                  + " count as timed out, because they may have been written; the application sees them fail");
      case TransactionCallOverdue overdue ->
          caveats.add(
              Kind.MAX_BLOCK,
              "a transactional producer waited for longer than max.block.ms; Kafka's throws a TimeoutException then, so more sends fail");
      case TimedOutWithFullBuffer timedOut ->
          caveats.add(
              Kind.LATE_TIMEOUT,
              "a request timed out while the producer's buffer was full; Kafka's can notice that later, and stall for up to request.timeout.ms longer");
      case MarkerAwaitsLeader(TopicPartition partition) ->
          caveats.add(
              Kind.MARKER,
              "a transaction's marker waited for a leader of "
                  + partition
                  + "; Kafka 4.4 can skip it, and aborted records then become visible");
      case PartitionChanged change when isTransactionLogUnderMinIsr(change) ->
          caveats.add(
              Kind.COMPLETION,
              "the transaction log fell below its minimum ISR; after that, Kafka can take up to the brokers' request.timeout.ms longer to complete a transaction");
      case FaultStarted started when timesOutWithoutAcks ->
          caveats.add(
              Kind.ACKS,
              "with acks=0, a producer gave up on a silent broker after request.timeout.ms; Kafka's can write to it for longer");
      case TransactionTimedOut timedOut ->
          caveats.add(
              Kind.FENCED_PRODUCER,
              "the application replaced a producer whose transaction had timed out; one that does not stays fenced");
      default -> {}
    }
  }

  private boolean isTransactionLogUnderMinIsr(PartitionChanged change) {
    ResolvedTopicConfig topic = layout.topic(change.partition());
    return topic.name().equals(ResolvedClusterConfig.TRANSACTIONS_TOPIC)
        && change.state().isr().size() < topic.minInSync();
  }

  /** Returns the caveats, given the internal topics that have lost committed records. */
  List<String> caveats(Set<String> topicsWithLoss) {
    if (topicsWithLoss.contains(ResolvedClusterConfig.TRANSACTIONS_TOPIC)) {
      caveats.add(
          Kind.LOST_TRANSACTIONS,
          "producers went on after the transaction log had lost records; in Kafka their transactional ids can stay blocked for good");
    }
    return caveats.sentences();
  }
}
