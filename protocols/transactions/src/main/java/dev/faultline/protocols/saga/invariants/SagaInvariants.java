package dev.faultline.protocols.saga.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.invariants.ReplyMatchesLedgerInvariant;
import dev.faultline.protocols.business.invariants.ReplyMatchesLedgerInvariant.Line;
import dev.faultline.protocols.business.invariants.ReplyMatchesLedgerInvariant.State;
import dev.faultline.protocols.business.invariants.WorkflowInvariants;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.saga.SagaMessage.Answer;
import dev.faultline.protocols.saga.SagaMessage.AttemptFailed;
import dev.faultline.protocols.saga.SagaMessage.Done;
import dev.faultline.protocols.saga.SagaMessage.Refused;
import dev.faultline.protocols.saga.SagaMessage.Reply;
import dev.faultline.protocols.saga.SagaMessage.Settled;
import dev.faultline.protocols.saga.SagaMessage.Stuck;
import dev.faultline.protocols.saga.SagaMessage.Undone;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The invariants of orchestrated sagas. */
public final class SagaInvariants {
  private SagaInvariants() {}

  public static List<Invariant> of(String protocol, Plan plan, long initialBalance) {
    List<Invariant> rules = new ArrayList<>(WorkflowInvariants.of(protocol, plan, initialBalance));
    rules.add(durableFirst(protocol));
    rules.add(
        new ReplyMatchesLedgerInvariant<>(protocol, Reply.class, SagaInvariants::claimedState));
    return rules;
  }

  /**
   * Returns the sync-before-acknowledge invariant. It checks only an order's first compensation
   * request, which depends on the logged decision to compensate.
   */
  private static Invariant durableFirst(String protocol) {
    Set<Txid> compensating = new HashSet<>();
    return new SyncBeforeAckInvariant(
        protocol,
        List.of(
            Answer.class,
            Recorded.class,
            Asked.class,
            AskedToUndo.class,
            OfService.class,
            Ended.class),
        (node, emitted) ->
            !(emitted.content() instanceof AskedToUndo undo) || compensating.add(undo.id()));
  }

  private static Optional<Line> claimedState(Reply reply) {
    return switch (reply) {
      case Done(Txid id, String step) -> Optional.of(new Line(id, step, State.DONE));
      case Refused(Txid id, String step) -> Optional.of(new Line(id, step, State.NOT_DONE));
      case Undone(Txid id, String step) -> Optional.of(new Line(id, step, State.NOT_DONE));
      case Stuck(Txid id, String step) -> Optional.of(new Line(id, step, State.STUCK));
      case AttemptFailed failed -> Optional.empty();
      case Settled settled -> Optional.empty();
    };
  }
}
