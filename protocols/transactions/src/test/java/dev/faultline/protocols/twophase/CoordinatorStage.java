package dev.faultline.protocols.twophase;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inner;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The first of three coordinators that keep a log; the test plays everybody else. */
final class CoordinatorStage {
  static final NodeId CLIENT = NodeId.of("c1");
  static final NodeId OTHER = NodeId.of("n2");
  static final NodeId PARTICIPANT = NodeId.of("n4");

  final FakeContext<TwoPhaseMessage> context = new FakeContext<>("n1");
  final List<NodeId> coordinators = List.of(context.self(), OTHER, NodeId.of("n3"));
  private final TwoPhaseConfig config;
  private TwoPhaseNode node;

  CoordinatorStage(Coordination coordination) {
    this(coordination, Isolation.SERIALIZABLE);
  }

  CoordinatorStage(Coordination coordination, Isolation isolation) {
    TwoPhaseConfig usual = TwoPhaseConfig.DEFAULT;
    config =
        new TwoPhaseConfig(
            coordination,
            coordinators.size(),
            usual.electionTimeout(),
            usual.locks(),
            usual.timeout(),
            usual.inquiry(),
            usual.backOff(),
            usual.clientRetry(),
            Optional.of(1),
            isolation,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    DecisionLog.of(config, coordinators)
        .ifPresent(log -> log.system().format(context.self(), log.disk(context.disk())));
    node = newLife();
  }

  private TwoPhaseNode newLife() {
    Shards shards = new Shards(List.of(PARTICIPANT));
    TwoPhaseNode incarnation =
        new TwoPhaseNode(
            context, coordinators, shards, config, new TwoPhaseRules(), InquiryBackOff.NONE);
    incarnation.start();
    return incarnation;
  }

  void restart() {
    node = newLife();
  }

  void receive(NodeId from, TwoPhaseMessage message) {
    node.receive(from, message);
    context.fakeDisk().completeSyncs();
  }

  /** What was sent to clients and participants since the last call. */
  List<TwoPhaseMessage> sent() {
    return context.takeSent().stream()
        .map(Sent::message)
        .filter(message -> !(message instanceof Inner))
        .toList();
  }

  void submit() {
    receive(CLIENT, new Submit(1, 1, Optional.empty(), List.of(new Item.Write("k1", "v"))));
  }

  /** A transaction that waits for the vote of its participant. */
  Txid prepared() {
    submit();
    return ((Prepare) sent().getFirst()).id();
  }

  /** One that all have voted for. */
  Txid voted() {
    Txid id = prepared();
    receive(PARTICIPANT, new Yes(id, List.of()));
    return id;
  }
}
