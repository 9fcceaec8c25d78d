package dev.faultline.protocols.twophase.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.durable.DurableFirst;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.invariants.CommitmentInvariants;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import java.util.ArrayList;
import java.util.List;

/** The rules of two-phase commit. */
public final class TwoPhaseInvariants {
  private TwoPhaseInvariants() {}

  /**
   * All of them, for one run.
   *
   * @param replicated do coordinators keep their decisions in a replicated log? That has its own
   *     rules for what is durable
   */
  public static List<Invariant> of(String protocol, boolean replicated) {
    List<Invariant> rules = new ArrayList<>(CommitmentInvariants.of(protocol));
    rules.add(CommitmentInvariants.recordsFirst(protocol));
    rules.add(
        new DurableFirst(
            protocol,
            replicated
                ? List.of(Yes.class, Acknowledgement.class)
                : List.of(Yes.class, Acknowledgement.class, Done.class, Recorded.class)));
    return rules;
  }
}
