package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an entry committed in a term is in the logs of all leaders of later terms (paper,
 * figure 3, "Leader Completeness"). The commit term is that of the leader that counted the
 * replicas.
 *
 * <p>It also checks that a follower does not replace a matching log with a shorter snapshot (figure
 * 13, step 6), which would later break this property.
 *
 * <p>All logs are stored in one tree, in which each entry points to its predecessor; a server's log
 * is the path from its last entry to the root.
 */
public final class LeaderCompleteness extends ConsensusInvariant {
  private final LogPositionMap<Position> positions = new LogPositionMap<>();
  private final NodeIdMap<Position> ends = new NodeIdMap<>();
  private final TreeMap<Long, Elected> leaders = new TreeMap<>();
  private final TreeMap<Long, Commit> commits = new TreeMap<>();

  private record Position(long index, long term, @Nullable Position previous) {
    private boolean isOnPathFrom(@Nullable Position end) {
      return before(end, index + 1) == this;
    }
  }

  private record Elected(@Nullable Position end, Sighting sighting) {}

  private record Commit(Position position, Sighting sighting) {}

  public LeaderCompleteness() {
    super(
        "raft/leader-completeness",
        "Followers make their logs match the leader's. An entry that the leader lacks can be"
            + " overwritten everywhere, even if it was acknowledged to a client.",
        LeaderCompleteness::extractClaim,
        List.of(
            Appended.class,
            Truncated.class,
            SnapshotInstalled.class,
            Recovered.class,
            Committed.class,
            BecameLeader.class));
  }

  /**
   * Extracts claims about both entries and elections, because the explanation of a violation must
   * show who stored the entry and who elected a leader without it.
   */
  private static @Nullable FactAssertion extractClaim(Fact fact, NodeId node) {
    FactAssertion entry = RaftFactSummarizer.termOfEntry(fact, node);
    return entry != null ? entry : RaftFactSummarizer.leaderOfTerm(fact, node);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case Appended appended -> append(node, appended.index(), appended.term());
      case Truncated cut -> moveEnd(node, before(ends.get(node), cut.fromIndex()));
      case SnapshotInstalled start -> startFrom(start, node, verdicts);
      case Recovered back -> moveEnd(node, positions.get(back.lastIndex(), back.lastTerm()));
      case BecameLeader elected -> checkLeader(elected, node, verdicts);
      case Committed committed when committed.counted() -> checkCommit(committed, verdicts);
      default -> {}
    }
  }

  private void append(NodeId node, long index, long term) {
    Position position = positions.get(index, term);
    if (position == null) {
      position = new Position(index, term, ends.get(node));
      positions.put(index, term, position);
    }
    ends.put(node, position);
  }

  /** Checks that a snapshot does not replace a longer log that matches it. */
  private void startFrom(SnapshotInstalled snapshot, NodeId node, Verdicts verdicts) {
    Position position = positions.get(snapshot.index(), snapshot.term());
    Position end = ends.get(node);
    if (position != null
        && end != null
        && end.index() > position.index()
        && position.isOnPathFrom(end)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s discarded its entries %d to %d when it installed a snapshot that matches its log",
              node, position.index() + 1, end.index()));
    }
    moveEnd(node, position);
  }

  private void moveEnd(NodeId node, @Nullable Position end) {
    if (end == null) {
      ends.remove(node);
    } else {
      ends.put(node, end);
    }
  }

  private void checkLeader(BecameLeader elected, NodeId node, Verdicts verdicts) {
    Elected leader = new Elected(ends.get(node), verdicts.sighting());
    leaders.put(elected.term(), leader);
    Commit furthest = null;
    for (Commit commit : commits.headMap(elected.term()).values()) {
      if (furthest == null || commit.position().index() > furthest.position().index()) {
        furthest = commit;
      }
    }
    if (furthest != null) {
      check(furthest, leader, List.of(furthest.sighting(), leader.sighting()), verdicts);
    }
  }

  private void checkCommit(Committed committed, Verdicts verdicts) {
    Position position = positions.get(committed.index(), committed.entryTerm());
    if (position == null) {
      return;
    }
    Commit commit = new Commit(position, verdicts.sighting());
    commits.put(committed.term(), commit);
    for (Elected leader : leaders.tailMap(committed.term(), false).values()) {
      check(commit, leader, List.of(leader.sighting(), commit.sighting()), verdicts);
    }
  }

  private static void check(
      Commit commit, Elected leader, List<Sighting> evidence, Verdicts verdicts) {
    if (!commit.position().isOnPathFrom(leader.end())) {
      verdicts.violated(
          evidence,
          "entry %d of term %d was committed, and the later leader %s does not have it",
          commit.position().index(),
          commit.position().term(),
          leader.sighting().node());
    }
  }

  /** Returns the last position of a log before an index, or null if there is none. */
  private static @Nullable Position before(@Nullable Position end, long index) {
    Position position = end;
    while (position != null && position.index() >= index) {
      position = position.previous();
    }
    return position;
  }
}
