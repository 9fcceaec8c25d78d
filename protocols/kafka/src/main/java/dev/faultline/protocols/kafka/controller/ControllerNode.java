package dev.faultline.protocols.kafka.controller;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.ControllerActivated;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.ReplicasAssigned;
import dev.faultline.protocols.kafka.controller.ControllerCommand.Activate;
import dev.faultline.protocols.kafka.controller.ControllerCommand.AlterIsr;
import dev.faultline.protocols.kafka.controller.ControllerCommand.ElectPreferredLeaders;
import dev.faultline.protocols.kafka.metadata.BrokerRegistration;
import dev.faultline.protocols.kafka.metadata.MetadataImage;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.replica.LogDirectory;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connect;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.QuorumFrame;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.RequestFrame;
import dev.faultline.protocols.kafka.rpc.Request;
import dev.faultline.protocols.kafka.rpc.Request.AlterPartition;
import dev.faultline.protocols.kafka.rpc.Request.AssignReplicas;
import dev.faultline.protocols.kafka.rpc.Request.AssignReplicasToDirs;
import dev.faultline.protocols.kafka.rpc.Request.BrokerHeartbeat;
import dev.faultline.protocols.kafka.rpc.Request.ControllerRequest;
import dev.faultline.protocols.kafka.rpc.Request.FetchMetadata;
import dev.faultline.protocols.kafka.rpc.Request.RegisterBroker;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.MetadataResponse;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.protocols.kafka.rpc.SocketServer;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member of the controller quorum. Its leader is the active controller, and serves brokers. */
public final class ControllerNode implements Node<KafkaMessage>, LeaderProgram {
  /** Kafka looks for expired sessions eight times in a session timeout. */
  private static final int CHECKS_PER_SESSION = 8;

  /** A metadata fetch waits for at most this fraction of its timeout. */
  private static final int WAITS_PER_TIMEOUT = 4;

  /** How long {@code KafkaRaftClientDriver} waits for a successor. */
  private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(5);

  private static final Response NOT_CONTROLLER = new StatusResponse(ErrorCode.NOT_CONTROLLER);

  private final Context<KafkaMessage> context;
  private final KafkaClusterSetup setup;
  private final MetadataStateMachine metadata;
  private final LogServer<LogMessage> log;
  private final SocketServer server;
  private final Timer fetchWait;
  private final Timer imbalanceCheck;
  private final List<Consumer<Response>> fetches = new ArrayList<>();
  private final Map<Long, Consumer<Response>> alterations = new LinkedHashMap<>();

  private final LogDirectory directory;
  private boolean leads;
  private long activationToken;

  /** The voter that was heard from last, and so is likely to be up. */
  private @Nullable NodeId successor;

  /** The shutdown that waits for this leader's handover. */
  private @Nullable Shutdown stopping;

  /** Null unless this controller is active. */
  private @Nullable BrokerSessions sessions;

  public ControllerNode(Context<KafkaMessage> context, KafkaClusterSetup setup, InnerLog quorum) {
    this.context = context;
    this.setup = setup;
    this.metadata = new MetadataStateMachine(setup, this::applied);
    this.log =
        quorum.server(
            new ControllerLogContext<>(context.embed(QuorumFrame::new), setup.plan().controllers()),
            metadata,
            this);
    this.directory = new LogDirectory(context, Duration.ZERO);
    this.server = new SocketServer(context, this::handle);
    this.fetchWait = context.timer("metadata fetch wait", () -> completeFetches(StatusResponse.OK));
    this.imbalanceCheck = context.timer("leader imbalance check", this::electPreferredLeaders);
  }

  @Override
  public void start() {
    server.listen();
    log.start();
    if (setup.plan().controllers().size() == 1) {
      // KafkaRaftClient.initialize: the only voter has nobody to wait for.
      InnerLog.campaign(log, context.self());
    }
    Duration period = setup.broker().brokerSessionTimeout().dividedBy(CHECKS_PER_SESSION);
    PeriodicTimer.start(
        context,
        "session check",
        period,
        () -> {
          // An idle quorum still syncs a record in each metadata.max.idle.interval.ms.
          directory.requireSync();
          if (sessions != null) {
            sessions.fenceExpired(metadata.image());
          }
        });
  }

  @Override
  public void receive(NodeId from, KafkaMessage message) {
    switch (message) {
      case QuorumFrame(LogMessage content) -> {
        if (!from.equals(context.self())) {
          successor = from;
        }
        log.receive(from, content);
      }
      case Connect connect -> server.accept(from, connect);
      case RequestFrame frame -> server.receive(from, frame);
      case KafkaMessage.ToClient unexpected -> {}
      case KafkaMessage.ControllerFrame unexpected -> {}
    }
  }

  /** KIP-595: a leader resigns, so that its successor need not wait for an election timeout. */
  @Override
  public void stop(Shutdown shutdown) {
    if (leads && successor != null) {
      stopping = shutdown;
      context.timer("handover timeout", shutdown::exit).restart(HANDOVER_TIMEOUT);
      InnerLog.transferLeadership(log, context.self(), successor);
    } else {
      shutdown.exit();
    }
  }

  private void handle(NodeId broker, Request request, Consumer<Response> respond) {
    if (sessions == null) {
      respond.accept(NOT_CONTROLLER);
      return;
    }
    switch ((ControllerRequest) request) {
      case RegisterBroker register ->
          respond.accept(sessions.register(broker, register, metadata.image()));
      case BrokerHeartbeat heartbeat ->
          respond.accept(sessions.heartbeat(broker, heartbeat, metadata.image()));
      case AssignReplicasToDirs(long brokerEpoch) -> {
        log.propose(new ControllerCommand.TakeOffline(broker, brokerEpoch));
        respond.accept(StatusResponse.OK);
      }
      case AssignReplicas assign -> {
        log.propose(new ControllerCommand.Assign(assign));
        respond.accept(StatusResponse.OK);
      }
      case FetchMetadata(long version) -> fetch(version, respond);
      case AlterPartition alter -> {
        long token = context.random().nextLong();
        alterations.put(token, respond);
        log.propose(new AlterIsr(token, alter));
      }
    }
  }

  private void fetch(long version, Consumer<Response> respond) {
    if (version < metadata.image().version()) {
      respond.accept(new MetadataResponse(metadata.image()));
      return;
    }
    fetches.add(respond);
    if (!fetchWait.isRunning()) {
      fetchWait.restart(setup.broker().controllerQuorumFetchTimeout().dividedBy(WAITS_PER_TIMEOUT));
    }
  }

  private void completeFetches(Response response) {
    fetches.forEach(respond -> respond.accept(response));
    fetches.clear();
  }

  private void applied(ControllerCommand command, MetadataImage before) {
    MetadataImage image = metadata.image();
    if (leads && image.version() != before.version()) {
      for (TopicPartition partition : setup.layout().partitions()) {
        if (!image.assignment(partition).equals(before.assignment(partition))) {
          context.report(
              new ReplicasAssigned(
                  partition,
                  image.partition(partition).partitionEpoch(),
                  image.assignment(partition).replicas()));
        }
        if (image.partition(partition).partitionEpoch()
            != before.partition(partition).partitionEpoch()) {
          context.report(new PartitionChanged(partition, image.partition(partition)));
        }
      }
      completeFetches(new MetadataResponse(image));
    }
    if (command instanceof AlterIsr alter && alterations.containsKey(alter.token())) {
      alterations.remove(alter.token()).accept(new MetadataResponse(image));
    } else if (leads && command.equals(new Activate(activationToken))) {
      sessions =
          new BrokerSessions(context, setup.broker().brokerSessionTimeout(), image, log::propose);
      context.report(new ControllerActivated());
      if (setup.broker().autoLeaderRebalanceEnable()) {
        imbalanceCheck.restart(setup.broker().leaderImbalanceCheckInterval());
      }
    }
  }

  private void electPreferredLeaders() {
    imbalanceCheck.restart(setup.broker().leaderImbalanceCheckInterval());
    log.propose(new ElectPreferredLeaders());
  }

  @Override
  public void begin() {
    leads = true;
    activationToken = context.random().nextLong();
    log.propose(new Activate(activationToken));
  }

  @Override
  public void end() {
    leads = false;
    sessions = null;
    imbalanceCheck.cancel();
    completeFetches(NOT_CONTROLLER);
    alterations.values().forEach(respond -> respond.accept(NOT_CONTROLLER));
    alterations.clear();
    if (stopping != null) {
      stopping.exit();
    }
  }

  private record View(boolean active, long metadataVersion, List<BrokerRegistration> brokers) {}

  @Override
  public Record view() {
    return new View(sessions != null, metadata.image().version(), metadata.image().brokers());
  }
}
