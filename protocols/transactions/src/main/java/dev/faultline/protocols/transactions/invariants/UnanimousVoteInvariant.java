package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A transaction commits only if all participants voted yes (Bernstein, Hadzilacos and Goodman 1987,
 * chapter 7, AC3).
 */
final class UnanimousVoteInvariant extends NamedInvariant {

  private final Map<Txid, Set<NodeId>> votes = new HashMap<>();

  UnanimousVoteInvariant(String protocol) {
    super(
        protocol + "/all-voted",
        "A server that has not voted may be unable to do its part. The transaction could then"
            + " take effect on the other servers alone.",
        List.of(VotedYes.class, Decided.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.end(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((CommitmentFact) fact) {
      case VotedYes(Txid id) -> votes.computeIfAbsent(id, each -> new HashSet<>()).add(node);
      case Decided(Txid id, boolean commit, List<NodeId> participants, List<NodeId> known)
          when commit ->
          participants.stream()
              .filter(participant -> !votes.getOrDefault(id, Set.of()).contains(participant))
              .findFirst()
              .ifPresent(participant ->
                  verdicts.violated(
                      List.of(verdicts.sighting()),
                      ViolationMessage.of(
                          "%s decided to commit %s, although the participant %s had not voted to commit",
                          node, id, participant)));
      default -> {}
    }
  }
}
