package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * If nothing fails and all participants vote yes, the transaction commits (Bernstein, Hadzilacos
 * and Goodman 1987, chapter 7, AC4). Votes can be lost, so only a coordinator that has received all
 * of them is checked.
 */
final class CommitIfAllVoteYesInvariant extends NamedInvariant {

  CommitIfAllVoteYesInvariant(String protocol) {
    super(
        protocol + "/commits-if-all-voted",
        "All participants voted yes, so the client's transaction was aborted without a reason.",
        List.of(Decided.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.end(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Decided decision
        && !decision.commit()
        && decision.votes().containsAll(decision.participants())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s aborted %s, although it knew that all participants had voted to commit",
              node, decision.id()));
    }
  }
}
