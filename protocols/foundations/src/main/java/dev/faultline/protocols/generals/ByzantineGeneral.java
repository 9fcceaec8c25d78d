package dev.faultline.protocols.generals;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsFact.Joined;
import dev.faultline.protocols.generals.GeneralsFact.Received;
import dev.faultline.protocols.generals.GeneralsFact.Started;
import dev.faultline.protocols.generals.GeneralsMessage.Begin;
import dev.faultline.protocols.generals.GeneralsMessage.Propose;
import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.protocols.generals.GeneralsMessage.Reply;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A general, which runs any number of agreements at once in synchronous rounds. It keeps nothing on
 * disk: after a crash it is faulty in the agreements that had begun.
 */
public final class ByzantineGeneral implements Node<GeneralsMessage> {
  private final Context<GeneralsMessage> context;
  private final GeneralsConfig config;
  private final List<NodeId> generals;
  private final ByzantineAgreementRules rules;
  private final Signatures signatures;
  private final TimerQueue<Agreement> roundEnds;

  /** Never iterated. */
  private final Map<AgreementId, Agreement> open = new HashMap<>();

  private static final class Agreement {
    private final AgreementId id;
    private final GeneralRole role;
    private final Set<AttackOrRetreat> received = EnumSet.noneOf(AttackOrRetreat.class);

    /** 0 while only messages of other generals have arrived, ahead of the client's. */
    private int round;

    private long startNanos;
    private int sent;

    Agreement(AgreementId id, GeneralRole role) {
      this.id = id;
      this.role = role;
    }
  }

  record View(int openAgreements) {}

  /** Creates one of these generals, of which the first is the commander. */
  public ByzantineGeneral(
      Context<GeneralsMessage> context,
      GeneralsConfig config,
      List<NodeId> generals,
      ByzantineAgreementRules rules) {
    this.context = context;
    this.config = config;
    this.generals = generals;
    this.rules = rules;
    this.signatures = new Signatures(rules);
    this.roundEnds = new TimerQueue<>(context, "end of round", this::endRound);
  }

  @Override
  public void start() {
    context.report(new Started());
  }

  @Override
  public void receive(NodeId from, GeneralsMessage message) {
    switch (message) {
      case Propose(AgreementId id, AttackOrRetreat order) ->
          join(open.computeIfAbsent(id, key -> asCommander(id, order)));
      case Begin(AgreementId id) -> join(open.computeIfAbsent(id, this::asLieutenant));
      case Relay relay -> onRelay(from, relay);
      case Reply reply -> {}
    }
  }

  private Agreement asCommander(AgreementId id, AttackOrRetreat order) {
    Relay command =
        config.isSigned()
            ? signatures.sign(new Relay(id, order, List.of(), List.of()), context.self())
            : new Relay(id, order, List.of(context.self()), List.of());
    return new Agreement(id, new GeneralRole.Commander(command));
  }

  private Agreement asLieutenant(AgreementId id) {
    return new Agreement(
        id,
        config.isSigned()
            ? new SignedMessagesLieutenant(context.self(), signatures)
            : new OralMessagesLieutenant(id, context.self(), generals, config.rounds()));
  }

  private void join(Agreement agreement) {
    if (agreement.round == 0) {
      agreement.startNanos = context.nanoTime();
      context.report(new Joined(agreement.id));
      beginRound(agreement);
    }
  }

  private void onRelay(NodeId from, Relay relay) {
    if (relay.round() > config.rounds()
        || !MessageRelayPaths.isValid(relay.path(), generals.getFirst(), context.self())
        || !rules.isFromLastOfPath(relay, from)) {
      return;
    }
    Agreement agreement = open.get(relay.id());
    if (agreement == null) {
      agreement = asLieutenant(relay.id());
      open.put(relay.id(), agreement);
      roundEnds.set(agreement, config.round());
    }
    if (rules.isOnTime(relay, agreement.round)
        && agreement.role.receive(relay)
        && agreement.received.add(relay.order())) {
      context.report(new Received(relay.id(), relay.order(), from));
    }
  }

  private void beginRound(Agreement agreement) {
    agreement.round++;
    for (Relay relay : agreement.role.messages(agreement.round)) {
      for (NodeId general : generals) {
        if (!relay.path().contains(general)) {
          context.send(general, relay);
          agreement.sent++;
        }
      }
    }
    // Deadlines count from the start, so that late timers do not add up.
    long elapsed = context.nanoTime() - agreement.startNanos;
    roundEnds.set(
        agreement,
        Duration.ofNanos(Math.max(0, agreement.round * config.round().toNanos() - elapsed)));
  }

  private void endRound(Agreement agreement) {
    if (agreement.round == 0) {
      // The agreement is already over, or this general missed its start.
      open.remove(agreement.id);
    } else if (agreement.round < config.rounds()) {
      beginRound(agreement);
    } else {
      open.remove(agreement.id);
      AttackOrRetreat order = agreement.role.decide();
      context.report(new Decided(agreement.id, order, agreement.sent));
      context.send(agreement.id.client(), new Reply(agreement.id, order));
    }
  }

  @Override
  public Record view() {
    return new View(open.size());
  }
}
