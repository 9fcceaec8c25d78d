package dev.faultline.protocols.threephase.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.threephase.ThreePhaseFact.PreCommitted;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.invariants.AtomicCommitInvariants;
import java.util.List;
import java.util.stream.Stream;

/** The invariants of three-phase commit. */
public final class ThreePhaseInvariants {
  private ThreePhaseInvariants() {}

  public static List<Invariant> of(String protocol) {
    return Stream.concat(
            AtomicCommitInvariants.of(protocol).stream(),
            Stream.of(
                new NonBlockingCommitInvariant(protocol),
                new SyncBeforeAckInvariant(protocol, List.of(VotedYes.class, PreCommitted.class))))
        .toList();
  }
}
