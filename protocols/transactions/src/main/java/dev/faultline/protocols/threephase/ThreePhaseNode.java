package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.detector.FailureDetector;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.threephase.ThreePhaseFact.Missed;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Answer;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Decision;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Heartbeat;
import dev.faultline.protocols.threephase.ThreePhaseMessage.HeartbeatWithMarks;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Submit;
import dev.faultline.protocols.threephase.ThreePhaseMessage.ToCoordinator;
import dev.faultline.protocols.threephase.ThreePhaseMessage.ToParticipant;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.FoundDamage;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;

/** A server. Each one can coordinate, and those with keys are participants too. */
public final class ThreePhaseNode implements Node<ThreePhaseMessage> {
  private final Context<ThreePhaseMessage> context;
  private final List<NodeId> servers;
  private final List<NodeId> peers;
  private final ThreePhaseDurableState log;
  private final FailureDetector detector;
  private final PreCommitPhase preCommitPhase;
  private final Coordinator coordinator;
  private final Participant participant;
  private final OutcomeGarbageCollector collector;
  private final boolean announcesMarks;

  /** The heartbeat that all peers get in the current tick. */
  private ThreePhaseMessage currentHeartbeat = new Heartbeat();

  /**
   * @param servers all servers, including this one
   */
  public ThreePhaseNode(
      Context<ThreePhaseMessage> context,
      List<NodeId> servers,
      Shards shards,
      ThreePhaseConfig config,
      ThreePhaseRules rules) {
    int compactEvery = config.compactEvery().orElse(0);
    this.context = context;
    this.servers = servers;
    this.peers = servers.stream().filter(server -> !server.equals(context.self())).toList();
    this.log = new ThreePhaseDurableState(context.disk(), compactEvery, servers.size());
    this.detector =
        new FailureDetector(
            context, peers, config.heartbeats(), this::sendHeartbeat, this::onSuspected);
    this.preCommitPhase = new PreCommitPhase(context, config.timeout(), rules);
    ThreePhaseServerContext server =
        new ThreePhaseServerContext(context, config, rules, log, detector, preCommitPhase);
    this.coordinator = new Coordinator(server, shards);
    this.participant = new Participant(server);
    this.collector =
        new OutcomeGarbageCollector(
            context.self(), servers.size(), shards.participants(), log, coordinator);
    this.announcesMarks = compactEvery > 0 && servers.contains(context.self()); // not a spare
  }

  @Override
  public void start() {
    try {
      log.recover();
    } catch (LostWriteException lost) {
      context.report(new FoundDamage(lost.position()));
      return;
    }
    participant.recover();
    log.wal().sync(() -> detector.start(log.incarnation() == 1, this::onJoined));
  }

  private void onJoined() {
    coordinator.start(uniqueIncarnation());
    participant.rejoin();
  }

  /**
   * Returns a number for this incarnation that no other server uses, so that transaction ids are
   * unique. The numbers of all servers are interleaved.
   */
  private long uniqueIncarnation() {
    return (log.incarnation() - 1) * servers.size() + servers.indexOf(context.self()) + 1;
  }

  /** Each tick calls this for all peers in order, so the marks are computed only for the first. */
  private void sendHeartbeat(NodeId to) {
    if (announcesMarks && to.equals(peers.getFirst())) {
      currentHeartbeat = new HeartbeatWithMarks(new Heartbeat(), collector.announce());
    }
    context.send(to, currentHeartbeat);
  }

  private void onSuspected(NodeId server) {
    context.report(new Missed(server));
    coordinator.onSuspected(server);
    preCommitPhase.onSuspected(server);
    participant.onSuspected(server);
  }

  /** After a restart, only heartbeats are processed until the others have detected the crash. */
  @Override
  public void receive(NodeId from, ThreePhaseMessage message) {
    if (message instanceof Heartbeat) {
      detector.heard(from);
    } else if (message instanceof HeartbeatWithMarks heartbeat) {
      detector.heard(from);
      collector.receive(from, heartbeat.marks());
    } else if (detector.isPresent()) {
      handle(from, message);
    }
  }

  private void handle(NodeId from, ThreePhaseMessage message) {
    switch (message) {
      case Submit(var request) -> coordinator.submit(from, request);
      case ToCoordinator about -> coordinator.receive(from, about);
      case ToParticipant about -> {
        participant.receive(from, about);
        if (about instanceof Decision(Txid id, boolean commit)) {
          coordinator.learn(id, commit);
        }
      }
      case Heartbeat heartbeat -> {} // heard already
      case HeartbeatWithMarks heartbeat -> {} // heard already
      case Answer answer -> {} // for clients
    }
  }

  record View(long coordinates, Participant.View participant) {}

  @Override
  public Record view() {
    return new View(coordinator.openCount(), participant.view());
  }
}
