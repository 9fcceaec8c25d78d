package dev.faultline.protocols.kafka.broker;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.RecordLimits;
import dev.faultline.protocols.kafka.config.TimestampType;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.log.ProducerStates;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.replica.ReplicaManager;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.OneShotTimeoutPool;
import dev.faultline.protocols.kafka.rpc.Request.Produce;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.ProduceResponse;
import dev.faultline.protocols.kafka.rpc.Response.ProduceResult;
import dev.faultline.protocols.kafka.transaction.TransactionParticipant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Appends the batches of produce requests, and responds when {@code acks} is satisfied. */
final class ProduceHandler {
  private final KafkaClusterSetup setup;
  private final InstantSource clock;
  private final ReplicaManager replicas;
  private final TransactionParticipant transactions;
  private final OneShotTimeoutPool timeouts;

  ProduceHandler(
      Context<?> context,
      KafkaClusterSetup setup,
      ReplicaManager replicas,
      TransactionParticipant transactions) {
    this.setup = setup;
    this.clock = context.clock();
    this.replicas = replicas;
    this.transactions = transactions;
    this.timeouts = new OneShotTimeoutPool(context, "produce timeout");
  }

  void handle(Produce request, Consumer<Response> respond) {
    DelayedProduce produce = new DelayedProduce(request, respond);
    for (int i = 0; i < request.batches().size(); i++) {
      produce.begin(i);
    }
  }

  private final class DelayedProduce {
    private final Produce request;
    private final Consumer<Response> respond;
    private final ProduceResult[] results;
    private final OneShotTimeoutPool.Handle timeout;
    private int pending;

    DelayedProduce(Produce request, Consumer<Response> respond) {
      this.request = request;
      this.respond = respond;
      this.pending = request.batches().size();
      this.results = new ProduceResult[pending];
      this.timeout = timeouts.start(request.timeout(), this::expire);
    }

    void begin(int index) {
      RecordBatch batch = request.batches().get(index).batch();
      PartitionLeader leader = replicas.leader(request.batches().get(index).partition());
      if (leader == null) {
        fail(index, ErrorCode.NOT_LEADER_OR_FOLLOWER);
      } else if (batch.transactional()) {
        transactions.verify(
            leader,
            request.transactionalId().orElseThrow(),
            batch.producer(),
            error -> {
              if (error == ErrorCode.NONE) {
                append(index, leader, batch);
              } else {
                fail(index, error);
              }
            });
      } else if (!batch.producer().isNone()
          && leader.log().producers().isFenced(batch.producer())) {
        fail(index, ErrorCode.INVALID_PRODUCER_EPOCH);
      } else {
        append(index, leader, batch);
      }
    }

    private void append(int index, PartitionLeader leader, RecordBatch batch) {
      if (request.acks() == Acks.ALL && leader.isUnderMinIsr()) {
        fail(index, ErrorCode.NOT_ENOUGH_REPLICAS);
        return;
      }
      RecordLimits limits = setup.layout().topic(leader.partition()).limits();
      long now = clock.millis();
      long created = request.batches().get(index).timestampMillis();
      if (batch.size() > limits.maxRecords(setup.config().recordBytes())) {
        fail(index, ErrorCode.MESSAGE_TOO_LARGE);
      } else if (!limits.acceptsTimestamp(created, now)) {
        fail(index, ErrorCode.INVALID_TIMESTAMP);
      } else {
        appendInSequence(
            index,
            leader,
            batch,
            limits.timestampType() == TimestampType.CREATE_TIME ? created : now);
      }
    }

    private void appendInSequence(
        int index, PartitionLeader leader, RecordBatch batch, long timestamp) {
      ProducerStates producers = leader.log().producers();
      LogEntry original = batch.producer().isNone() ? null : producers.duplicateOf(batch);
      if (original != null) {
        // The original may not be committed yet, so its retry waits too.
        acknowledge(index, leader, original.end());
      } else if (batch.producer().isNone() || producers.isInSequence(batch)) {
        acknowledge(index, leader, leader.append(batch, timestamp).end());
      } else {
        fail(index, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
      }
    }

    private void acknowledge(int index, PartitionLeader leader, LogPosition end) {
      Consumer<ErrorCode> done = error -> complete(index, error, end);
      if (request.acks() == Acks.ALL) {
        leader.whenCommitted(end.offset(), done);
      } else {
        leader.whenWritten(end.offset(), done);
      }
    }

    private void fail(int index, ErrorCode error) {
      complete(index, error, LogPosition.START);
    }

    private void complete(int index, ErrorCode error, LogPosition end) {
      if (results[index] == null) {
        results[index] = result(index, error, end);
        if (--pending == 0) {
          timeout.cancel();
          respond.accept(new ProduceResponse(List.of(results)));
        }
      }
    }

    private void expire() {
      Arrays.setAll(
          results,
          i ->
              results[i] != null
                  ? results[i]
                  : result(i, ErrorCode.REQUEST_TIMED_OUT, LogPosition.START));
      respond.accept(new ProduceResponse(List.of(results)));
    }

    private ProduceResult result(int index, ErrorCode error, LogPosition end) {
      return new ProduceResult(
          error, end, replicas.image().partition(request.batches().get(index).partition()));
    }
  }
}
