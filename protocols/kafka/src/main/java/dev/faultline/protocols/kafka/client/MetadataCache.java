package dev.faultline.protocols.kafka.client;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.config.ClientConfig;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.MetadataImage;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.Backoff;
import dev.faultline.protocols.kafka.rpc.ClientConnection;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.Request.Metadata;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.MetadataResponse;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A client's view of the partition leaders. It never returns to an older epoch (KIP-320). */
public final class MetadataCache {
  /** The preference of {@code NetworkClient.leastLoadedNode}. */
  private enum Rank {
    READY,
    CONNECTING,
    UNCONNECTED,
    FULL
  }

  private final Context<?> context;
  private final ClientConfig config;
  private final NetworkClient network;
  private final ClusterLayout layout;
  private final List<NodeId> brokers;
  private final Backoff backoff;
  private final Timer refresh;
  private final Runnable listener;
  private final PartitionState[] partitions;
  private MetadataImage latest;
  private boolean bootstrapped;
  private boolean updating;
  private long notBefore;
  private int fruitlessUpdates;

  /**
   * Knows no leader until a broker responds; the listener runs after every attempt to update it.
   */
  public MetadataCache(
      Context<?> context,
      KafkaClusterSetup setup,
      ClientConfig config,
      NetworkClient network,
      Runnable listener) {
    this.context = context;
    this.config = config;
    this.network = network;
    this.listener = listener;
    this.layout = setup.layout();
    this.brokers = layout.brokers();
    this.backoff = Backoff.ofRetries(config);
    this.partitions = setup.layout().initialImage().partitions().toArray(PartitionState[]::new);
    this.refresh = context.timer("metadata refresh", this::fetch);
    this.notBefore = context.nanoTime();
    this.latest = layout.initialImage();
  }

  /** Returns how many partitions of a topic this client knows of. */
  public int partitionCount(ResolvedTopicConfig topic) {
    return layout.partitionCount(topic, this::state);
  }

  public boolean isBootstrapped() {
    return bootstrapped;
  }

  public PartitionState state(TopicPartition partition) {
    return partitions[partition.id()];
  }

  /** Returns the leader of a partition; if there is none, it asks for new metadata. */
  public Optional<NodeId> leader(TopicPartition partition) {
    Optional<NodeId> leader = bootstrapped ? state(partition).leader() : Optional.empty();
    if (leader.isEmpty()) {
      requestUpdate();
    }
    return leader;
  }

  public void requestUpdate() {
    if (!updating) {
      updating = true;
      refresh.restart(Math.max(0, notBefore - context.nanoTime()));
    }
  }

  /** KIP-951: adopts the leader that a response names, if it is a newer one. */
  public void update(TopicPartition partition, PartitionState state) {
    if (adopt(partition.id(), state)) {
      context.defer(listener);
    }
  }

  private boolean adopt(int id, PartitionState state) {
    if (state.leaderEpoch() <= partitions[id].leaderEpoch()) {
      return false;
    }
    partitions[id] = state;
    fruitlessUpdates = 0;
    return true;
  }

  private void fetch() {
    fruitlessUpdates = updating ? fruitlessUpdates + 1 : 0;
    updating = true;
    request();
  }

  /** {@code DefaultMetadataUpdater.maybeUpdate}: any connection that opens first will do. */
  private void request() {
    ClientConnection connection = network.to(leastLoaded());
    if (connection.isReady()) {
      connection.send(
          new Metadata(),
          config.requestTimeout(),
          response -> {
            if (!bootstrapped && response instanceof MetadataResponse) {
              connection.markAsBootstrap();
            }
            received(response);
          });
      return;
    }
    connection.connect();
    network.onNextChange((peer, isReady) -> {
      if (isReady) {
        request();
      } else {
        received(new StatusResponse(ErrorCode.NETWORK_EXCEPTION));
      }
    });
  }

  private NodeId leastLoaded() {
    List<NodeId> order = new ArrayList<>(brokers);
    Collections.rotate(order, context.random().nextInt(order.size()));
    return Collections.min(
        order,
        Comparator.comparing(this::rank)
            .thenComparingInt(broker -> network.to(broker).failures())
            .thenComparing(this::isUnknown)
            .thenComparingInt(broker -> network.to(broker).inFlight()));
  }

  /**
   * Metadata does not list fenced brokers, so a client reaches them only by bootstrapping again.
   */
  private boolean isUnknown(NodeId broker) {
    return latest.broker(broker).isFenced();
  }

  private Rank rank(NodeId broker) {
    ClientConnection connection = network.to(broker);
    if (connection.isBootstrap() || isUnknown(broker)) {
      return Rank.UNCONNECTED;
    }
    if (connection.isReady()) {
      return connection.inFlight() < config.maxInFlightRequestsPerConnection()
          ? Rank.READY
          : Rank.FULL;
    }
    return connection.isConnecting() ? Rank.CONNECTING : Rank.UNCONNECTED;
  }

  private void received(Response response) {
    if (response instanceof MetadataResponse(MetadataImage image)) {
      bootstrapped = true;
      latest = image;
      for (int id = 0; id < partitions.length; id++) {
        adopt(id, image.partitions().get(id));
      }
    }
    updating = false;
    notBefore =
        context.nanoTime() + backoff.nanos(Math.max(0, fruitlessUpdates - 1), context.random());
    refresh.restart(Math.max(config.metadataMaxAge().toNanos(), notBefore - context.nanoTime()));
    if (response.error() != ErrorCode.NONE) {
      requestUpdate();
    }
    listener.run();
  }
}
