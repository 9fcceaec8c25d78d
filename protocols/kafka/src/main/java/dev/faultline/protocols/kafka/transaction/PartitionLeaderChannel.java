package dev.faultline.protocols.kafka.transaction;

import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.replica.ReplicaManager;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.OneShotTimeoutPool;
import dev.faultline.protocols.kafka.rpc.Request;
import java.time.Duration;
import java.util.function.Consumer;

/** A broker's requests to the leaders of partitions, which may include itself. */
public record PartitionLeaderChannel(
    NetworkClient network, ReplicaManager replicas, Duration timeout, OneShotTimeoutPool backoffs) {
  /** The default of {@code add.partitions.to.txn.retry.backoff.ms}. */
  private static final Duration RETRY_BACKOFF = Duration.ofMillis(20);

  /** Fails at once unless the leader is reachable, so that a retry can go to its successor. */
  void send(TopicPartition partition, Request request, Consumer<ErrorCode> done) {
    replicas
        .image()
        .partition(partition)
        .leader()
        .flatMap(network::reachable)
        .ifPresentOrElse(
            connection ->
                connection.send(request, timeout, response -> done.accept(response.error())),
            () -> done.accept(ErrorCode.NETWORK_EXCEPTION));
  }

  void retry(Runnable action) {
    backoffs.start(RETRY_BACKOFF, action);
  }
}
