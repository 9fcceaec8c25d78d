package dev.faultline.protocols.leaderless.server;

import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.leaderless.QuorumMessage;
import dev.faultline.protocols.leaderless.QuorumMessage.Chunk;
import dev.faultline.protocols.leaderless.QuorumMessage.ChunkAck;
import dev.faultline.protocols.leaderless.QuorumMessage.ClientRead;
import dev.faultline.protocols.leaderless.QuorumMessage.ClientReply;
import dev.faultline.protocols.leaderless.QuorumMessage.ClientWrite;
import dev.faultline.protocols.leaderless.QuorumMessage.Connect;
import dev.faultline.protocols.leaderless.QuorumMessage.GossipAck;
import dev.faultline.protocols.leaderless.QuorumMessage.GossipShutdown;
import dev.faultline.protocols.leaderless.QuorumMessage.GossipStartup;
import dev.faultline.protocols.leaderless.QuorumMessage.GossipSyn;
import dev.faultline.protocols.leaderless.QuorumMessage.Ping;
import dev.faultline.protocols.leaderless.QuorumMessage.Pong;
import dev.faultline.protocols.leaderless.QuorumMessage.ReadRepair;
import dev.faultline.protocols.leaderless.QuorumMessage.ReadRepairAck;
import dev.faultline.protocols.leaderless.QuorumMessage.ReadResponse;
import dev.faultline.protocols.leaderless.QuorumMessage.Reconnect;
import dev.faultline.protocols.leaderless.QuorumMessage.Register;
import dev.faultline.protocols.leaderless.QuorumMessage.RepairRequest;
import dev.faultline.protocols.leaderless.QuorumMessage.ReplicaRequest;
import dev.faultline.protocols.leaderless.QuorumMessage.RingAck;
import dev.faultline.protocols.leaderless.QuorumMessage.RingUpdate;
import dev.faultline.protocols.leaderless.QuorumMessage.ServerUp;
import dev.faultline.protocols.leaderless.QuorumMessage.StaleRing;
import dev.faultline.protocols.leaderless.QuorumMessage.StatusReply;
import dev.faultline.protocols.leaderless.QuorumMessage.StatusRequest;
import dev.faultline.protocols.leaderless.QuorumMessage.WriteAck;
import dev.faultline.protocols.leaderless.config.ServerSettings;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.values.NodeId;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Wires the parts of a recovered server, runs their periodic tasks, and passes messages to them.
 */
final class ServerMessageDispatcher {
  final ServerContext server;
  private final ChunkSender streams;
  private final ChunkSender hintSender;
  private final HintedHandoff hints;
  private final PeriodicCommitLog commitLog;
  private final Replica replica;
  private final ReadCoordinator reads;
  private final WriteCoordinator writes;
  private final ClientRequestRouter clients;
  private final AntiEntropy antiEntropy;
  private final TokenRangeMovement movement;

  /** The clients that want to hear when a server comes up. */
  private final Set<NodeId> subscribers = new TreeSet<>();

  private final Consumer<NodeId> upAnnouncer = this::announceUp;

  /** A server that replaces itself serves nothing, and seems down, until it has its rows. */
  private boolean hibernates;

  ServerMessageDispatcher(ServerContext server) {
    this.server = server;
    ServerSettings settings = server.config.server();
    streams = new ChunkSender(server, "stream", settings::streamThroughputOutbound);
    hintSender =
        new ChunkSender(server, "hint", () -> settings.hintRate(server.ring().nodes().size()));
    hints = new HintedHandoff(server, hintSender);
    commitLog = new PeriodicCommitLog(server);
    replica = new Replica(server, commitLog);
    reads = new ReadCoordinator(server);
    writes = new WriteCoordinator(server, hints);
    clients = new ClientRequestRouter(server, reads, writes);
    antiEntropy = new AntiEntropy(server, streams);
    movement = new TokenRangeMovement(server, streams);
    hibernates = server.ring().state().isRebuilding(server.context.self());
  }

  void start() {
    ServerSettings settings = server.config.server();
    PeriodicTimer.start(server.context, "gossip", settings.gossipInterval(), this::round);
    if (settings.hintedHandoffEnabled()) {
      PeriodicTimer.start(
          server.context, "hint replay", settings.hintReplayInterval(), hints::replay);
    }
    if (!settings.syncsBeforeAck()) {
      PeriodicTimer.start(
          server.context, "commit log sync", settings.commitLogSyncPeriod(), commitLog::sync);
    }
    server
        .config
        .repairInterval()
        .ifPresent(interval ->
            PeriodicTimer.start(server.context, "anti-entropy", interval, antiEntropy::round));
    if (server.storage.generation() > 1 && server.config.activeDriver().isPresent()) {
      server.gossiper.announceStartup();
    }
  }

  private void round() {
    if (!hibernates) {
      server.gossiper.round();
    }
    server.purgeTombstones();
  }

  void receive(NodeId from, QuorumMessage message) {
    if (hibernates && !(message instanceof Chunk || message instanceof RingUpdate)) {
      return;
    }
    reads.heardFrom(from);
    switch (message) {
      case ReplicaRequest request -> {
        learn(request.ring());
        replica.onRequest(from, request);
      }
      case WriteAck ack -> writes.onAck(from, ack.id());
      case ReadResponse response -> reads.onResponse(from, response);
      case ClientRead read -> clients.onRead(from, read);
      case ClientWrite write -> clients.onWrite(from, write);
      case GossipSyn syn -> {
        learn(syn.ring());
        server.gossiper.onSyn(from, syn.beats()).forEach(upAnnouncer);
      }
      case GossipAck ack -> {
        learn(ack.ring());
        server.gossiper.merge(ack.beats()).forEach(upAnnouncer);
      }
      case GossipShutdown shutdown -> server.gossiper.onShutdown(from, shutdown.heartbeat());
      case GossipStartup startup -> announceUp(from);
      case Register register -> subscribers.add(from);
      case StatusRequest request ->
          server.context.send(from, new StatusReply(request.number(), server.gossiper.down()));
      case Ping ping -> pong(from);
      case Connect connect -> pong(from);
      case ReadRepair repair -> replica.onReadRepair(from, repair);
      case ReadRepairAck ack -> reads.onRepairAck(from, ack.id());
      case StaleRing stale -> {
        learn(stale.ring());
        reads.reroute(stale.id());
        writes.reroute(stale.id());
      }
      case Chunk chunk -> {
        learn(chunk.ring());
        replica.onChunk(from, chunk);
      }
      case ChunkAck ack -> {
        streams.onAck(from, ack.id());
        hintSender.onAck(from, ack.id());
      }
      case RepairRequest request -> antiEntropy.onRequest(from, request);
      case RingUpdate update -> {
        learn(update.ring());
        movement.onUpdate(from, update.ring().epoch());
      }
      case ClientReply forClients -> {}
      case Reconnect forClients -> {}
      case Pong forClients -> {}
      case ServerUp forClients -> {}
      case StatusReply forAdmin -> {}
      case RingAck forAdmin -> {}
    }
  }

  private void pong(NodeId client) {
    server.context.send(client, new Pong(server.storage.generation()));
  }

  private void announceUp(NodeId peer) {
    subscribers.forEach(client -> server.context.send(client, new ServerUp(peer)));
  }

  /** Adopts a newer ring, and drops the chunks that were routed by the old one. */
  private void learn(RingState ring) {
    if (ring.epoch() > server.ring().epoch()) {
      RingState previous = server.ring().state();
      server.storage.adopt(ring);
      streams.cancelAll();
      hintSender.cancelAll();
      hints.onRingChange(previous);
      hibernates = ring.isRebuilding(server.context.self());
    }
  }
}
