package dev.faultline.protocols.transactions.invariants;

import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Wiped;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class InDoubtResolutionInvariantTest {
  private static final Txid ID = new Txid(1, 1);

  private final InDoubtResolutionInvariant invariant =
      new InDoubtResolutionInvariant("two-phase-commit");
  private final InvariantHarness court = new InvariantHarness(invariant);

  @Test
  @DisplayName("who heard the decision, forgot it in a crash and never hears it again is in doubt")
  void forgottenDecision() {
    InDoubt back = new InDoubt(ID);
    court.sees("n2", new VotedYes(ID), new Finished(ID, false, 0), back);
    invariant.atRest(court);
    court.finds("n2 prepared T1.1, but never committed or aborted it", back);
  }

  @Test
  void aParticipantThatLostItsDiskIsSaidToHaveLostIt() {
    VotedYes vote = new VotedYes(ID);
    court.sees("n2", vote, new Wiped());
    invariant.atRest(court);
    court.finds(
        "n2 prepared T1.1 and then lost its disk, so it never committed or aborted that transaction",
        vote);
  }

  @Test
  @DisplayName("who never voted may forget the transaction in another crash")
  void noVote() {
    court.sees("n2", new InDoubt(ID));
    invariant.atRest(court);
    court.findsNothing();
  }

  @Test
  @DisplayName("who hears it again is not")
  void toldAgain() {
    court.sees("n2", new VotedYes(ID), new InDoubt(ID), new Finished(ID, false, 0));
    invariant.atRest(court);
    court.findsNothing();
  }
}
