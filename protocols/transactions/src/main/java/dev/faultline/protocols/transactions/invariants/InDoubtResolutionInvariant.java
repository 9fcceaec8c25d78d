package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Once all servers have recovered, every participant reaches a decision (Bernstein, Hadzilacos and
 * Goodman 1987, chapter 7, AC5). Until then, a prepared participant holds its locks.
 */
final class InDoubtResolutionInvariant extends NamedInvariant {
  /**
   * All yes votes that were sent. An in-doubt participant is checked only if it voted, because
   * otherwise a crash may still lose its prepare record.
   */
  private final Set<Vote> votes = new HashSet<>();

  private final SortedMap<Vote, Sighting> open = new TreeMap<>();

  /** The open votes whose prepare record was lost with a disk; never iterated. */
  private final Set<Vote> wiped = new HashSet<>();

  private record Vote(NodeId node, Txid id) implements Comparable<Vote> {
    private static final Comparator<Vote> ORDER =
        Comparator.comparing(Vote::id).thenComparing(Vote::node);

    @Override
    public int compareTo(Vote other) {
      return ORDER.compare(this, other);
    }
  }

  InDoubtResolutionInvariant(String protocol) {
    super(
        protocol + "/nobody-in-doubt",
        "An in-doubt participant keeps its locks. If the decision never arrives, no other"
            + " transaction can use that data.",
        List.of(VotedYes.class, InDoubt.class, Finished.class, Wiped.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return AtomicCommitFactSummarizer.knowledge(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case VotedYes(Txid id) -> {
        Vote vote = new Vote(node, id);
        votes.add(vote);
        open.put(vote, verdicts.sighting());
      }
      case InDoubt(Txid id) when votes.contains(new Vote(node, id)) ->
          open.put(new Vote(node, id), verdicts.sighting());
      case Finished finished -> open.remove(new Vote(node, finished.id()));
      case Wiped() ->
          open.keySet().stream().filter(vote -> vote.node().equals(node)).forEach(wiped::add);
      default -> {}
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    if (open.isEmpty()) {
      return;
    }
    Vote first = open.firstKey();
    verdicts.violated(
        List.of(open.get(first)),
        wiped.contains(first)
            ? ViolationMessage.of(
                "%s prepared %s and then lost its disk, so it never committed or aborted that transaction",
                first.node(), first.id())
            : ViolationMessage.of(
                "%s prepared %s, but never committed or aborted it", first.node(), first.id()));
  }
}
