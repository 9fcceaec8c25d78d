package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.transactions.commitment.CommitmentFact;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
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
 * All servers that decide reach the same decision, and none reverses it (Bernstein, Hadzilacos and
 * Goodman 1987, chapter 7, AC1 and AC2).
 */
final class DecisionAgreementInvariant extends NamedInvariant {

  private final Map<Txid, End> ends = new HashMap<>();

  /** The transactions with conflicting outcomes, so that each is reported once. */
  private final Set<Txid> split = new HashSet<>();

  private record End(boolean commit, NodeId node, Sighting sighting) {}

  DecisionAgreementInvariant(String protocol) {
    super(
        protocol + "/one-outcome",
        "A transaction takes effect on all its servers or on none. If they disagree about its"
            + " end, a part of it can take effect without the rest.",
        List.of(Decided.class, Finished.class));
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return CommitmentClaims.end(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((CommitmentFact) fact) {
      case Decided(Txid id, boolean commit, List<NodeId> all, List<NodeId> votes) ->
          end(id, commit, node, verdicts);
      case Finished(Txid id, boolean commit, long money) -> end(id, commit, node, verdicts);
      default -> {}
    }
  }

  private void end(Txid id, boolean commit, NodeId node, Verdicts verdicts) {
    End end = new End(commit, node, verdicts.sighting());
    End first = ends.putIfAbsent(id, end);
    if (first != null && first.commit() != commit && split.add(id)) {
      verdicts.violated(
          List.of(first.sighting(), end.sighting()),
          "%s was %s at %s and %s at %s",
          id,
          words(first.commit()),
          first.node(),
          words(commit),
          node);
    }
  }

  private static String words(boolean commit) {
    return commit ? "committed" : "aborted";
  }
}
