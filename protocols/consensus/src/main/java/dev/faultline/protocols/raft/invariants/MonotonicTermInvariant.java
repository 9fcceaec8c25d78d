package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a server's term never decreases (paper, figure 2, "increases monotonically"). A crash
 * may undo a term that was not yet durable, but not one in which the server voted or led. A server
 * with a new disk counts as a new member.
 */
public final class MonotonicTermInvariant extends ConsensusInvariant {
  private final Map<NodeId, Terms> servers = new HashMap<>();

  private static final class Terms {
    private long current;
    private @Nullable Sighting currentSeen;
    private long durable;
    private @Nullable Sighting durableSeen;
  }

  public MonotonicTermInvariant() {
    super(
        "raft/term-grows",
        "The term tells a server which election it has voted in. If it goes back to an earlier"
            + " one, it could vote there a second time.",
        RaftFactSummarizer::termOfServer,
        List.of(
            BecameFollower.class,
            BecameCandidate.class,
            BecameLeader.class,
            Voted.class,
            FoundBlankDisk.class,
            Recovered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Terms terms = servers.computeIfAbsent(node, name -> new Terms());
    switch ((RaftFact) fact) {
      case BecameFollower following -> enter(terms, following.term(), node, verdicts);
      case BecameCandidate running -> enter(terms, running.term(), node, verdicts);
      case BecameLeader leading -> {
        enter(terms, leading.term(), node, verdicts);
        markDurable(terms, leading.term(), verdicts);
      }
      case Voted voted -> markDurable(terms, voted.term(), verdicts);
      case FoundBlankDisk blank -> servers.put(node, new Terms());
      case Recovered recovered -> recover(terms, recovered.term(), node, verdicts);
      default -> {}
    }
  }

  private static void enter(Terms terms, long term, NodeId node, Verdicts verdicts) {
    if (term < terms.current) {
      reportDecrease(terms.current, terms.currentSeen, term, node, verdicts);
    }
    terms.current = term;
    terms.currentSeen = verdicts.sighting();
  }

  private static void markDurable(Terms terms, long term, Verdicts verdicts) {
    if (term > terms.durable) {
      terms.durable = term;
      terms.durableSeen = verdicts.sighting();
    }
  }

  private static void recover(Terms terms, long term, NodeId node, Verdicts verdicts) {
    if (term < terms.durable) {
      reportDecrease(terms.durable, terms.durableSeen, term, node, verdicts);
    }
    terms.current = term;
    terms.currentSeen = verdicts.sighting();
  }

  private static void reportDecrease(
      long from, @Nullable Sighting seen, long to, NodeId node, Verdicts verdicts) {
    List<Sighting> evidence =
        seen == null ? List.of(verdicts.sighting()) : List.of(seen, verdicts.sighting());
    verdicts.violated(evidence, "the term of %s went back from %d to %d", node, from, to);
  }
}
