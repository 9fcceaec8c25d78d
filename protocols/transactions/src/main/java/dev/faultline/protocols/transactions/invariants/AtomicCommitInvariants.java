package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.invariants.RequestIdempotencyInvariant.Progress;
import dev.faultline.protocols.transactions.invariants.RequestIdempotencyInvariant.Stage;
import java.util.List;
import java.util.Optional;

/** The invariants that atomic commit protocols share. */
public final class AtomicCommitInvariants {
  AtomicCommitInvariants() {}

  /**
   * Returns the invariant that a commit decision is durable before it is announced, for
   * coordinators that log decisions (Bernstein, Hadzilacos and Goodman 1987, chapter 7).
   */
  public static Invariant recordsFirst(String protocol) {
    return new WriteAheadInvariant<>(
        protocol + "/recorded-first",
        "A coordinator that announces a decision before it is durable can lose it in a crash, and decide differently afterwards.",
        AtomicCommitFactSummarizer::end,
        Recorded.class,
        Recorded::id,
        Decided.class,
        (decision, node, recorded, verdicts) -> {
          if (decision.commit() && !recorded.remove(decision.id())) {
            verdicts.violated(
                List.of(verdicts.sighting()),
                ViolationMessage.of(
                    "%s announced the commit of %s before its decision record was durable",
                    node, decision.id()));
          }
        });
  }

  public static List<Invariant> of(String protocol) {
    return List.of(
        new DecisionAgreementInvariant(protocol),
        new UnanimousVoteInvariant(protocol),
        new CommitIfAllVoteYesInvariant(protocol),
        new InDoubtResolutionInvariant(protocol),
        new NoLeakedLocksInvariant(protocol),
        new MoneyConservationInvariant(protocol),
        oncePerRequest(protocol),
        new NoAcknowledgedAbortInvariant(protocol),
        new UniqueIdsInvariant(protocol));
  }

  private static Invariant oncePerRequest(String protocol) {
    return new RequestIdempotencyInvariant(
        protocol,
        List.of(Finished.class),
        fact ->
            fact instanceof Finished finished && finished.commit()
                ? Optional.of(new Progress(finished.id(), Stage.DONE))
                : Optional.empty());
  }
}
