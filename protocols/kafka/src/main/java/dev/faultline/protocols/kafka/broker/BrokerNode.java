package dev.faultline.protocols.kafka.broker;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Disk;
import dev.faultline.disk.Stored;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.ShutDownCleanly;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.group.GroupCoordinator;
import dev.faultline.protocols.kafka.metadata.MetadataImage;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.replica.ReplicaManager;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connect;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.ControllerFrame;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.QuorumFrame;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.RequestFrame;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.OneShotTimeoutPool;
import dev.faultline.protocols.kafka.rpc.Request;
import dev.faultline.protocols.kafka.rpc.Request.BrokerRequest;
import dev.faultline.protocols.kafka.rpc.Request.Fetch;
import dev.faultline.protocols.kafka.rpc.Request.GroupRequest;
import dev.faultline.protocols.kafka.rpc.Request.Metadata;
import dev.faultline.protocols.kafka.rpc.Request.Produce;
import dev.faultline.protocols.kafka.rpc.Request.ToCoordinator;
import dev.faultline.protocols.kafka.rpc.Request.TransactionRequest;
import dev.faultline.protocols.kafka.rpc.Request.WriteTxnMarker;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.MetadataResponse;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.protocols.kafka.rpc.SocketServer;
import dev.faultline.protocols.kafka.transaction.PartitionLeaderChannel;
import dev.faultline.protocols.kafka.transaction.TransactionCoordinator;
import dev.faultline.protocols.kafka.transaction.TransactionParticipant;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A broker: it stores replicas, and coordinates the groups and transactions that it leads. */
public final class BrokerNode implements Node<KafkaMessage>, ConnectionListener<KafkaMessage> {
  /** The cell with the epoch of the last clean shutdown, or one of the values below. */
  private static final String CLEAN_SHUTDOWN = "clean shutdown";

  private static final long NO_EPOCH = -1;
  private static final long NEVER_STARTED = -2;

  /** Like {@link #NO_EPOCH}, but the disk may still have the epoch. */
  private static final long BEING_CLEARED = -3;

  private final Context<KafkaMessage> context;
  private final KafkaClusterSetup setup;
  private final NetworkClient network;
  private final ControllerConnections controllers;
  private final SocketServer server;
  private final ControllerChannel controller;
  private final BrokerLifecycle lifecycle;
  private final ReplicaManager replicas;
  private final PartitionLeaderChannel leaders;
  private final TransactionParticipant participant;
  private final ProduceHandler produce;
  private final Map<TopicPartition, GroupCoordinator> groups = new HashMap<>();
  private final Map<TopicPartition, TransactionCoordinator> transactions = new HashMap<>();
  private boolean stopping;
  private boolean mustClearShutdown;

  /** The newest image, while it waits for {@link #clearCleanShutdown}. */
  private @Nullable MetadataImage heldImage;

  public BrokerNode(Context<KafkaMessage> context, KafkaClusterSetup setup) {
    this.context = context;
    this.setup = setup;
    this.network =
        new NetworkClient(
            context, ControllerChannel.connectionSettings(setup), (peer, isReady) -> {});
    this.controllers =
        new ControllerConnections(
            context, setup, network, ControllerChannel.connectionSettings(setup));
    this.server = new SocketServer(context, this::handle);
    MetadataPublisher publisher =
        new MetadataPublisher(context, setup.layout(), setup.config().leaderChange(), this::apply);
    this.controller =
        new ControllerChannel(context, setup, controllers.network(), publisher::publish);
    this.lifecycle =
        new BrokerLifecycle(context, setup.broker().brokerHeartbeatInterval(), controller);
    this.replicas = new ReplicaManager(context, setup, network, controller::propose);
    this.leaders =
        new PartitionLeaderChannel(
            network,
            replicas,
            setup.broker().requestTimeout(),
            new OneShotTimeoutPool(context, "retry backoff"));
    this.participant = new TransactionParticipant(setup, replicas, leaders);
    this.produce = new ProduceHandler(context, setup, replicas, participant);
  }

  /** Prepares the disk of a broker that is registered in the initial metadata. */
  public static void format(Disk disk) {
    disk.<Long>cell(CLEAN_SHUTDOWN).write(NEVER_STARTED);
  }

  @Override
  public void start() {
    replicas.start();
    PeriodicTimer.start(
        context, "writeback", setup.config().writeback(), replicas.directory()::writeBack);
    Cell<Long> cell = context.disk().cell(CLEAN_SHUTDOWN);
    long cleanEpoch = cell.read().whole().orElse(NO_EPOCH);
    if (cleanEpoch == NEVER_STARTED) {
      replicas.directory().requireRoom();
      cell.write(NO_EPOCH);
      context
          .disk()
          .sync(() -> {
            lifecycle.startRegistered();
            apply(setup.layout().initialImage());
            controller.fetchMetadata();
          });
    } else {
      boolean isBlank = cell.read() instanceof Stored.Empty;
      replicas.reportRecovery(isBlank);
      lifecycle.startUnregistered(cleanEpoch, isBlank);
      mustClearShutdown = isBlank || cleanEpoch != NO_EPOCH;
      controller.fetchMetadata();
    }
  }

  /**
   * {@code LogManager.loadLogs} runs with the first metadata: the shutdown stops being clean, and
   * the disk stops being blank, before the logs can change.
   */
  private void clearCleanShutdown() {
    Cell<Long> cell = context.disk().cell(CLEAN_SHUTDOWN);
    replicas.directory().requireSync();
    cell.write(BEING_CLEARED);
    context
        .disk()
        .sync(() -> {
          replicas.directory().requireRoom();
          cell.write(NO_EPOCH);
          mustClearShutdown = false;
          apply(Objects.requireNonNull(heldImage));
        });
  }

  private void apply(MetadataImage image) {
    if (mustClearShutdown) {
      if (heldImage == null) {
        clearCleanShutdown();
      }
      heldImage = image;
      return;
    }
    lifecycle.apply(image);
    // Older metadata may name an earlier incarnation as leader, whose records this one has lost.
    if (lifecycle.isRegistered() && !stopping) {
      replicas.apply(image).forEach(this::loadCoordinator);
      announceAddedPartitions(image);
      if (image.broker(context.self()).isActive()) {
        server.listen();
      }
    } else if (!lifecycle.isRegistered()) {
      replicas.applyUnregistered(image);
    }
  }

  private void announceAddedPartitions(MetadataImage image) {
    if (!setup.layout().environment().finalPartitions().isEmpty()) {
      for (TopicPartition partition :
          setup.layout().partitions(ResolvedClusterConfig.OFFSETS_TOPIC)) {
        if (replicas.leader(partition) != null) {
          ResolvedTopicConfig topic = setup.layout().groupStoredIn(partition).topic();
          Objects.requireNonNull(groups.get(partition))
              .partitionCountIs(setup.layout().partitionCount(topic, image::partition));
        }
      }
    }
  }

  private void loadCoordinator(PartitionLeader leader) {
    String topic = setup.layout().topic(leader.partition()).name();
    if (topic.equals(ResolvedClusterConfig.OFFSETS_TOPIC)) {
      groups.put(leader.partition(), new GroupCoordinator(context, setup, leader, participant));
    } else if (topic.equals(ResolvedClusterConfig.TRANSACTIONS_TOPIC)) {
      transactions.put(
          leader.partition(), new TransactionCoordinator(context, setup.broker(), leader, leaders));
    }
  }

  @Override
  public void receive(NodeId from, KafkaMessage message) {
    switch (message) {
      case RequestFrame frame -> server.receive(from, frame);
      case KafkaMessage.ToClient response -> network.receive(from, response);
      case Connect connect -> server.accept(from, connect);
      case ControllerFrame frame -> controllers.receive(from, frame);
      case QuorumFrame unexpected -> {}
    }
  }

  private void handle(NodeId from, Request request, Consumer<Response> respond) {
    switch ((BrokerRequest) request) {
      case Fetch fetch -> replicas.fetch(from, fetch, respond);
      case Produce batches -> produce.handle(batches, respond);
      case Metadata() -> respond.accept(new MetadataResponse(replicas.image()));
      case WriteTxnMarker marker ->
          participant.writeMarker(marker, error -> respond.accept(new StatusResponse(error)));
      case ToCoordinator routed -> coordinate(from, routed, respond);
    }
  }

  private void coordinate(NodeId from, ToCoordinator routed, Consumer<Response> respond) {
    PartitionLeader leader = replicas.leader(routed.partition());
    if (leader == null || leader.epoch() != routed.coordinatorEpoch()) {
      respond.accept(StatusResponse.NOT_COORDINATOR);
      return;
    }
    switch (routed.content()) {
      case GroupRequest request ->
          Objects.requireNonNull(groups.get(routed.partition())).handle(from, request, respond);
      case TransactionRequest request ->
          Objects.requireNonNull(transactions.get(routed.partition())).handle(request, respond);
    }
  }

  @Override
  public void stop(Shutdown shutdown) {
    if (!lifecycle.isRegistered()) {
      shutdown.exit();
    } else if (setup.broker().controlledShutdownEnable()) {
      lifecycle.beginControlledShutdown(() -> flushAndExit(shutdown));
    } else {
      flushAndExit(shutdown);
    }
  }

  /** KIP-966: the shutdown is recorded as clean only after the logs are durable. */
  private void flushAndExit(Shutdown shutdown) {
    if (stopping) {
      return;
    }
    stopping = true;
    replicas.shutDown();
    context
        .disk()
        .sync(() -> {
          replicas.directory().requireRoom();
          context.disk().<Long>cell(CLEAN_SHUTDOWN).write(lifecycle.epoch());
          context
              .disk()
              .sync(() -> {
                context.report(new ShutDownCleanly());
                shutdown.exit();
              });
        });
  }

  @Override
  public void refused(NodeId peer, KafkaMessage message) {
    network.refused(peer, message);
    controllers.refused(peer, message);
  }

  @Override
  public void disconnected(NodeId peer) {
    network.disconnected(peer);
    controllers.disconnected(peer);
  }

  private record View(long epoch, long metadataVersion, List<ReplicaManager.View> replicas) {}

  @Override
  public Record view() {
    return new View(lifecycle.epoch(), replicas.image().version(), replicas.view());
  }
}
