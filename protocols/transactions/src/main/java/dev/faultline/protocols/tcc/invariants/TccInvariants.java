package dev.faultline.protocols.tcc.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.invariants.ReplyMatchesLedgerInvariant;
import dev.faultline.protocols.business.invariants.ReplyMatchesLedgerInvariant.Line;
import dev.faultline.protocols.business.invariants.ReplyMatchesLedgerInvariant.State;
import dev.faultline.protocols.business.invariants.WorkflowInvariants;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.tcc.TccFact;
import dev.faultline.protocols.tcc.TccMessage.Answer;
import dev.faultline.protocols.tcc.TccMessage.Cancelled;
import dev.faultline.protocols.tcc.TccMessage.Confirmed;
import dev.faultline.protocols.tcc.TccMessage.Refused;
import dev.faultline.protocols.tcc.TccMessage.Reply;
import dev.faultline.protocols.tcc.TccMessage.Reserved;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.transactions.invariants.WriteAheadInvariant;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The invariants of try-confirm-cancel. */
public final class TccInvariants {
  /**
   * The saga invariants that do not apply here, because steps are reserved and cancelled in
   * parallel, before anything is logged.
   */
  private static final Set<String> SEQUENTIAL_ONLY = Set.of("recorded-first", "reverse-order");

  private TccInvariants() {}

  public static List<Invariant> of(String protocol, Plan plan, long initialBalance) {
    return Stream.concat(
            WorkflowInvariants.of(protocol, plan, initialBalance).stream()
                .filter(rule ->
                    !SEQUENTIAL_ONLY.contains(rule.name().substring(protocol.length() + 1))),
            Stream.of(
                confirmsWhatWasRecorded(protocol),
                new SyncBeforeAckInvariant(
                    protocol,
                    List.of(
                        Answer.class, Recorded.class, OfService.class, TccFact.Confirmed.class)),
                new ReplyMatchesLedgerInvariant<>(
                    protocol, Reply.class, TccInvariants::claimedState)))
        .toList();
  }

  /** No service confirms before the decision is durable: a crash would turn it into a cancel. */
  static Invariant confirmsWhatWasRecorded(String protocol) {
    return new WriteAheadInvariant<>(
        protocol + "/confirms-what-was-recorded",
        "A coordinator that crashes loses a decision that is not durable, and cancels at some services what others have confirmed.",
        TccInvariants::claim,
        Recorded.class,
        Recorded::id,
        TccFact.Confirmed.class,
        (done, node, recorded, verdicts) -> {
          if (!recorded.contains(done.id())) {
            verdicts.violated(
                List.of(verdicts.sighting()),
                ViolationMessage.of(
                    "%s confirmed %s for %s before the decision was durable",
                    node, done.step(), done.id()));
          }
        });
  }

  private static Optional<FactAssertion> claim(Fact fact) {
    return switch (fact) {
      case Recorded(Txid id) -> Optional.of(new FactAssertion("order " + id, "recorded"));
      case TccFact.Confirmed(Txid id, String step) ->
          Optional.of(new FactAssertion("order " + id, "confirmed " + step));
      default -> Optional.empty();
    };
  }

  private static Optional<Line> claimedState(Reply reply) {
    State state =
        switch (reply) {
          case Reserved reserved -> State.DONE;
          case Confirmed confirmed -> State.DONE;
          case Refused refused -> State.NOT_DONE;
          case Cancelled cancelled -> State.NOT_DONE;
        };
    return Optional.of(new Line(reply.id(), reply.step(), state));
  }
}
