package dev.faultline.protocols.generals;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.RestartDetector;
import dev.faultline.protocols.generals.AgreementService.Agreed;
import dev.faultline.protocols.generals.AgreementService.Attack;
import dev.faultline.protocols.generals.AgreementService.Proposal;
import dev.faultline.protocols.generals.GeneralsFact.Learned;
import dev.faultline.protocols.generals.GeneralsFact.Proposed;
import dev.faultline.protocols.generals.GeneralsMessage.Begin;
import dev.faultline.protocols.generals.GeneralsMessage.Propose;
import dev.faultline.protocols.generals.GeneralsMessage.Reply;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Starts each agreement at all generals, which takes the place of the synchronized clocks of §6. It
 * believes an order once more generals have reported it than may be faulty.
 */
public final class GeneralsClient implements Client<GeneralsMessage, Proposal, Agreed> {
  private final Context<GeneralsMessage> context;
  private final List<NodeId> generals;
  private final int tolerated;
  private final long epoch;
  private final SequencedMap<AgreementId, Pending> pending = new LinkedHashMap<>();
  private long started;

  private record Pending(
      long startNanos,
      long timeoutNanos,
      BitSet forAttack,
      BitSet forRetreat,
      Consumer<Outcome<Agreed>> done) {
    boolean isExpired(long now) {
      return now - startNanos > timeoutNanos;
    }
  }

  record View(int pending) {}

  public GeneralsClient(Context<GeneralsMessage> context, List<NodeId> generals, int tolerated) {
    this.context = context;
    this.generals = generals;
    this.tolerated = tolerated;
    this.epoch = RestartDetector.isRestart(context) ? context.random().nextLong(1, 1L << 48) : 0;
  }

  @Override
  public void start() {}

  @Override
  public void invoke(Proposal proposal, Consumer<Outcome<Agreed>> done) {
    invoke(proposal, Long.MAX_VALUE, done);
  }

  @Override
  public void invoke(Proposal proposal, long timeoutNanos, Consumer<Outcome<Agreed>> done) {
    long now = context.nanoTime();
    while (!pending.isEmpty() && pending.firstEntry().getValue().isExpired(now)) {
      pending.pollFirstEntry();
    }
    AgreementId id = new AgreementId(context.self(), epoch, ++started);
    AttackOrRetreat order =
        proposal instanceof Attack ? AttackOrRetreat.ATTACK : AttackOrRetreat.RETREAT;
    pending.put(id, new Pending(now, timeoutNanos, new BitSet(), new BitSet(), done));
    context.report(new Proposed(id, order));
    context.send(generals.getFirst(), new Propose(id, order));
    for (NodeId lieutenant : generals.subList(1, generals.size())) {
      context.send(lieutenant, new Begin(id));
    }
  }

  @Override
  public void receive(NodeId from, GeneralsMessage message) {
    if (message instanceof Reply(AgreementId id, AttackOrRetreat order)
        && pending.containsKey(id)) {
      Pending request = pending.get(id);
      BitSet senders = order == AttackOrRetreat.ATTACK ? request.forAttack() : request.forRetreat();
      senders.set(generals.indexOf(from));
      if (senders.cardinality() > tolerated) {
        pending.remove(id);
        context.report(new Learned(id, order));
        request.done().accept(new Outcome.Ok<>(new Agreed(order)));
      }
    }
  }

  @Override
  public Record view() {
    return new View(pending.size());
  }
}
