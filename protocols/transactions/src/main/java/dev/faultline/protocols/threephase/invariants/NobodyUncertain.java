package dev.faultline.protocols.threephase.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.threephase.ThreePhaseFact.Missed;
import dev.faultline.protocols.threephase.ThreePhaseFact.PreCommitted;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.transactions.invariants.CommitmentClaims;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Nobody decides to commit while a participant that is up could be uncertain: it would have to wait
 * if all others died (Bernstein, Hadzilacos and Goodman 1987, chapter 7, the non-blocking
 * property).
 */
final class NobodyUncertain extends NamedInvariant {

  /** Who pre-committed each transaction, or was down since it voted for it; looked up only. */
  private final Map<Txid, Set<NodeId>> accounted = new HashMap<>();

  /** Whom each server ever took for dead; looked up only. */
  private final Map<NodeId, Set<NodeId>> missed = new HashMap<>();

  NobodyUncertain(String protocol) {
    super(
        protocol + "/nobody-uncertain",
        "A server that does not know whether all have agreed cannot finish alone. If the others"
            + " fail now, it has to wait, and keeps its data locked.",
        List.of(PreCommitted.class, InDoubt.class, Missed.class, Decided.class));
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return CommitmentClaims.knowledge(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case PreCommitted(Txid id) -> account(id, node);
      case InDoubt(Txid id) -> account(id, node);
      case Missed(NodeId server) ->
          missed.computeIfAbsent(node, each -> new HashSet<>()).add(server);
      case Decided(Txid id, boolean commit, List<NodeId> participants, List<NodeId> votes)
          when commit ->
          participants.stream()
              .filter(participant -> !accounted.getOrDefault(id, Set.of()).contains(participant))
              .filter(participant -> !missed.getOrDefault(node, Set.of()).contains(participant))
              .findFirst()
              .ifPresent(participant ->
                  verdicts.violated(
                      List.of(verdicts.sighting()),
                      "%s decided to commit %s while %s was uncertain",
                      node,
                      id,
                      participant));
      default -> {}
    }
  }

  private void account(Txid id, NodeId participant) {
    accounted.computeIfAbsent(id, each -> new HashSet<>()).add(participant);
  }
}
