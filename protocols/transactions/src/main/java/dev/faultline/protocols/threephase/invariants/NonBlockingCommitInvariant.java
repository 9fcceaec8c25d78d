package dev.faultline.protocols.threephase.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.threephase.ThreePhaseFact.Missed;
import dev.faultline.protocols.threephase.ThreePhaseFact.PreCommitted;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.transactions.invariants.AtomicCommitFactSummarizer;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * No server decides to commit while a live participant is still uncertain, because that participant
 * would block if all others failed (the non-blocking property; Bernstein, Hadzilacos and Goodman
 * 1987, chapter 7).
 */
final class NonBlockingCommitInvariant extends NamedInvariant {
  /**
   * For each transaction, the participants that pre-committed or restarted in doubt; never
   * iterated.
   */
  private final Map<Txid, Set<NodeId>> accounted = new HashMap<>();

  /** The servers that each server has ever suspected; never iterated. */
  private final Map<NodeId, Set<NodeId>> suspected = new HashMap<>();

  NonBlockingCommitInvariant(String protocol) {
    super(
        protocol + "/nobody-uncertain",
        "A participant that does not know whether all voted yes cannot finish alone. If the"
            + " others fail now, it blocks and keeps its locks.",
        List.of(PreCommitted.class, InDoubt.class, Missed.class, Decided.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.knowledge(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case PreCommitted(Txid id) -> account(id, node);
      case InDoubt(Txid id) -> account(id, node);
      case Missed(NodeId server) ->
          suspected.computeIfAbsent(node, each -> new HashSet<>()).add(server);
      case Decided(Txid id, boolean commit, List<NodeId> participants, List<NodeId> votes)
          when commit ->
          participants.stream()
              .filter(participant -> !accounted.getOrDefault(id, Set.of()).contains(participant))
              .filter(participant -> !suspected.getOrDefault(node, Set.of()).contains(participant))
              .findFirst()
              .ifPresent(participant ->
                  verdicts.violated(
                      List.of(verdicts.sighting()),
                      ViolationMessage.of(
                          "%s decided to commit %s while %s had not yet pre-committed",
                          node, id, participant)));
      default -> {}
    }
  }

  private void account(Txid id, NodeId participant) {
    accounted.computeIfAbsent(id, each -> new HashSet<>()).add(participant);
  }
}
