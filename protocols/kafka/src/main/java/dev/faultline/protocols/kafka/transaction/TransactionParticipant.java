package dev.faultline.protocols.kafka.transaction;

import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.log.ProducerStates;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.replica.ReplicaManager;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.AddPartitionsToTxn;
import dev.faultline.protocols.kafka.rpc.Request.ToCoordinator;
import dev.faultline.protocols.kafka.rpc.Request.WriteTxnMarker;
import java.util.List;
import java.util.function.Consumer;

/** What the leader of a partition does for transactions: it verifies writes and appends markers. */
public record TransactionParticipant(
    KafkaClusterSetup setup, ReplicaManager replicas, PartitionLeaderChannel channel) {
  /** How often a leader retries while the producer's previous transaction completes. */
  private static final int RETRIES = 5;

  /**
   * KIP-890: checks that a write belongs to an ongoing transaction that includes this partition. In
   * version 2 this adds the partition. Without an error, the caller must append at once.
   */
  public void verify(
      PartitionLeader leader,
      String transactionalId,
      ProducerEpoch producer,
      Consumer<ErrorCode> done) {
    ProducerStates producers = leader.log().producers();
    long lastMarker = producers.lastMarker(producer);
    Consumer<ErrorCode> decide =
        answer -> done.accept(decide(leader, producer, lastMarker, answer));
    if (producers.hasOngoingTransaction(producer) || producers.isFenced(producer)) {
      decide.accept(ErrorCode.NONE);
    } else {
      ask(
          new AddPartitionsToTxn(
              transactionalId, producer, List.of(leader.partition()), !bumpsEpoch()),
          RETRIES,
          decide);
    }
  }

  private void ask(AddPartitionsToTxn request, int retries, Consumer<ErrorCode> done) {
    TopicPartition partition = setup.layout().transactionsPartition(request.transactionalId());
    int epoch = replicas.image().partition(partition).leaderEpoch();
    channel.send(
        partition,
        new ToCoordinator(request, partition, epoch),
        error -> {
          if (error == ErrorCode.CONCURRENT_TRANSACTIONS && retries > 0) {
            channel.retry(() -> ask(request, retries - 1, done));
          } else {
            done.accept(error);
          }
        });
  }

  private ErrorCode decide(
      PartitionLeader leader, ProducerEpoch producer, long lastMarker, ErrorCode answer) {
    if (leader.hasResigned()) {
      return ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }
    if (answer.isRetriable()) {
      // Kafka reports an unavailable coordinator with this code, because all producers retry it.
      return ErrorCode.NOT_ENOUGH_REPLICAS;
    }
    ProducerStates producers = leader.log().producers();
    boolean endedMeanwhile =
        producers.isFenced(producer)
            || (!bumpsEpoch() && producers.lastMarker(producer) != lastMarker);
    if (setup.rules().mayAppendToTransaction(answer == ErrorCode.NONE && !endedMeanwhile)) {
      return ErrorCode.NONE;
    }
    // AddPartitionsToTxnManager translates PRODUCER_FENCED, which a produce response cannot have.
    boolean isFenced = answer == ErrorCode.PRODUCER_FENCED || producers.isFenced(producer);
    return isFenced ? ErrorCode.INVALID_PRODUCER_EPOCH : ErrorCode.INVALID_TXN_STATE;
  }

  public void writeMarker(WriteTxnMarker request, Consumer<ErrorCode> done) {
    PartitionLeader leader = replicas.leader(request.partition());
    if (leader == null) {
      done.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    } else if (leader.isUnderMinIsr()) {
      done.accept(ErrorCode.NOT_ENOUGH_REPLICAS);
    } else if (request.marker().coordinatorEpoch()
        < leader.log().producers().coordinatorEpoch(request.producer())) {
      done.accept(ErrorCode.TRANSACTION_COORDINATOR_FENCED);
    } else {
      if (!isLate(leader.log().producers(), request.producer())) {
        leader.append(RecordBatch.internal(request.producer(), List.of(request.marker())));
      }
      leader.whenCommitted(leader.log().endOffset(), done);
    }
  }

  /** In version 2 a marker has the epoch of the next transaction, which its retry must not end. */
  private boolean isLate(ProducerStates producers, ProducerEpoch marker) {
    return producers.isFenced(marker) || (bumpsEpoch() && producers.hasOngoingTransaction(marker));
  }

  private boolean bumpsEpoch() {
    return setup.broker().bumpsEpochPerTransaction();
  }
}
