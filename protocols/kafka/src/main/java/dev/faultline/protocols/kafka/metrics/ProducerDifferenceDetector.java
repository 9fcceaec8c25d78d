package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.kafka.KafkaFact.BatchCut;
import dev.faultline.protocols.kafka.KafkaFact.MarkerAwaitsLeader;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.TimedOutWithFullBuffer;
import dev.faultline.protocols.kafka.KafkaFact.TransactionCallOverdue;
import dev.faultline.protocols.kafka.KafkaFact.TransactionTimedOut;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.trace.Fact;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Names the differences from Kafka's producer that may have made this run's result too optimistic.
 */
final class ProducerDifferenceDetector {
  private final Consumer<Diagnostic> report;
  private final ClusterLayout layout;

  ProducerDifferenceDetector(ClusterLayout layout, Consumer<Diagnostic> report) {
    this.report = report;
    this.layout = layout;
  }

  void on(Fact fact) {
    switch (fact) {
      case BatchCut(TopicPartition partition) ->
          report.accept(
              KafkaDiagnostics.BATCH_SPLIT.of(
                  "batches for "
                      + partition
                      + " were cut to max.message.bytes in advance; Kafka splits them after a refusal, which "
                      + (layout.plan().config().producer().isIdempotent()
                          ? "delays them, and can fail more sends"
                          : "delays and can reorder records")));
      case TransactionCallOverdue overdue ->
          report.accept(
              KafkaDiagnostics.MAX_BLOCK.of(
                  "a transactional producer waited for longer than max.block.ms; Kafka's throws a TimeoutException then, so more sends fail"));
      case TimedOutWithFullBuffer timedOut ->
          report.accept(
              KafkaDiagnostics.PRODUCER_TIMEOUT
                  .of(
                      "a request timed out while the producer's buffer was full; Kafka's can notice that later, and stall for up to request.timeout.ms longer")
                  .withSubject("buffer.memory"));
      case MarkerAwaitsLeader(TopicPartition partition) ->
          report.accept(
              KafkaDiagnostics.TRANSACTION_MARKER.of(
                  "a transaction's marker waited for a leader of "
                      + partition
                      + "; Kafka 4.4 can skip it, and aborted records then become visible"));
      case PartitionChanged change when isTransactionLogUnderMinIsr(change) ->
          report.accept(
              KafkaDiagnostics.TRANSACTION_LOG
                  .of(
                      "the transaction log fell below its minimum ISR; after that, Kafka can take up to the brokers' request.timeout.ms longer to complete a transaction")
                  .withSubject("isr"));

      case TransactionTimedOut timedOut ->
          report.accept(
              KafkaDiagnostics.FENCED_PRODUCER.of(
                  "the application replaced a producer whose transaction had timed out; in Kafka, one that is not replaced stays fenced"));
      default -> {}
    }
  }

  private boolean isTransactionLogUnderMinIsr(PartitionChanged change) {
    ResolvedTopicConfig topic = layout.topic(change.partition());
    return topic.name().equals(ResolvedClusterConfig.TRANSACTIONS_TOPIC)
        && change.state().isr().size() < topic.minInSync();
  }

  /** Ends the run, given the internal topics that have lost committed records. */
  void finish(Set<String> topicsWithLoss) {
    if (topicsWithLoss.contains(ResolvedClusterConfig.TRANSACTIONS_TOPIC)) {
      report.accept(
          KafkaDiagnostics.TRANSACTION_LOG
              .of(
                  "producers went on after the transaction log had lost records; in Kafka their transactional ids can stay blocked for good")
              .withSubject("loss"));
    }
  }
}
