package dev.faultline.protocols.twophase.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.invariants.AtomicCommitInvariants;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import java.util.ArrayList;
import java.util.List;

/** The invariants of two-phase commit. */
public final class TwoPhaseInvariants {
  private TwoPhaseInvariants() {}

  /**
   * Returns new invariants for one run.
   *
   * @param replicated whether decisions are in a replicated log, which has its own durability
   *     invariants
   */
  public static List<Invariant> of(String protocol, boolean replicated) {
    List<Invariant> rules = new ArrayList<>(AtomicCommitInvariants.of(protocol));
    rules.add(AtomicCommitInvariants.recordsFirst(protocol));
    rules.add(
        new SyncBeforeAckInvariant(
            protocol,
            replicated
                ? List.of(Yes.class, Acknowledgement.class)
                : List.of(Yes.class, Acknowledgement.class, Done.class, Recorded.class)));
    return rules;
  }
}
