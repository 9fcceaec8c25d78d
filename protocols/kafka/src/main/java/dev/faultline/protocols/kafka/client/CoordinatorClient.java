package dev.faultline.protocols.kafka.client;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.config.ClientConfig;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.Backoff;
import dev.faultline.protocols.kafka.rpc.ClientConnection;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.OneShotTimeoutPool;
import dev.faultline.protocols.kafka.rpc.Request.CoordinatorRequest;
import dev.faultline.protocols.kafka.rpc.Request.ToCoordinator;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sends requests to the coordinator that leads an internal partition. */
public final class CoordinatorClient {
  private final Context<?> context;
  private final NetworkClient network;
  private final MetadataCache metadata;
  private final TopicPartition partition;
  private final Duration requestTimeout;
  private final Backoff backoff;
  private final OneShotTimeoutPool retries;
  private Consumer<String> onRetriableError = name -> {};

  public CoordinatorClient(
      Context<?> context,
      ClientConfig config,
      NetworkClient network,
      MetadataCache metadata,
      TopicPartition partition) {
    this.context = context;
    this.network = network;
    this.metadata = metadata;
    this.partition = partition;
    this.requestTimeout = config.requestTimeout();
    this.backoff = new Backoff(config.retryBackoff(), config.retryBackoff());
    this.retries = new OneShotTimeoutPool(context, "retry backoff");
  }

  public TopicPartition partition() {
    return partition;
  }

  /** Sets who is told Kafka's name for each error after which a request may be retried. */
  public void onRetriableError(Consumer<String> listener) {
    onRetriableError = listener;
  }

  /** Like the other overload, with {@code request.timeout.ms}. */
  public void call(CoordinatorRequest request, BooleanSupplier retry, Consumer<Response> done) {
    call(request, requestTimeout, retry, done);
  }

  /**
   * Sends a request, and again after each retriable error for as long as {@code retry} holds.
   *
   * @param done gets the last response, in a later handler
   */
  public void call(
      CoordinatorRequest request,
      Duration timeout,
      BooleanSupplier retry,
      Consumer<Response> done) {
    Optional<ClientConnection> coordinator = metadata.leader(partition).flatMap(network::reachable);
    Consumer<Response> received =
        response -> {
          if (!response.error().isRetriable()) {
            done.accept(response);
            return;
          }
          onRetriableError.accept(
              coordinator.isPresent() ? response.error().label() : "CoordinatorNotAvailable");
          if (response.error().invalidatesMetadata()) {
            metadata.requestUpdate();
          }
          retries.start(
              Duration.ofNanos(backoff.nanos(0, context.random())),
              () -> {
                if (retry.getAsBoolean()) {
                  call(request, timeout, retry, done);
                } else {
                  done.accept(response);
                }
              });
        };
    coordinator.ifPresentOrElse(
        connection ->
            connection.send(
                new ToCoordinator(request, partition, metadata.state(partition).leaderEpoch()),
                timeout,
                received),
        () -> received.accept(StatusResponse.NOT_COORDINATOR));
  }
}
