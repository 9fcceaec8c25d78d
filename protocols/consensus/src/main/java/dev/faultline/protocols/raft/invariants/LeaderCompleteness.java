package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An entry committed in a term is in the logs of the leaders of all later terms (paper, figure 3,
 * "Leader Completeness"). An entry is committed in the term of the leader that counted its
 * replicas.
 *
 * <p>A follower that confirmed entries must not give them up for a snapshot of fewer (figure 13,
 * step 6): this check sees the mistake before a leader is elected without them.
 *
 * <p>All logs together are kept as one tree, in which every entry points to the one before it; a
 * server's log is the path from its last entry.
 */
public final class LeaderCompleteness implements Invariant {
  private final ByPlace<Place> places = new ByPlace<>();
  private final Map<NodeId, Place> ends = new HashMap<>();
  private final TreeMap<Long, Elected> leaders = new TreeMap<>();
  private final TreeMap<Long, Commit> commits = new TreeMap<>();

  private record Place(long index, long term, @Nullable Place previous) {
    private boolean isOnPathFrom(@Nullable Place end) {
      return before(end, index + 1) == this;
    }
  }

  private record Elected(@Nullable Place end, Sighting sighting) {}

  private record Commit(Place place, Sighting sighting) {}

  @Override
  public String name() {
    return "raft/leader-completeness";
  }

  @Override
  public String reason() {
    return "The others make their logs the same as the leader's. An entry that the leader lacks"
        + " can be overwritten everywhere, though a client was perhaps told that it is safe.";
  }

  /**
   * An election says nothing of the entry that is missing: the story is who stored the entry, and
   * who elected a leader without it. So the commit and the election have subjects of their own.
   */
  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaims.termOfEntry(fact).or(() -> RaftClaims.leaderOfTerm(fact, node));
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        Appended.class,
        Truncated.class,
        SnapshotInstalled.class,
        Recovered.class,
        Committed.class,
        BecameLeader.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case Appended appended -> append(node, appended.index(), appended.term());
      case Truncated cut -> moveEnd(node, before(ends.get(node), cut.fromIndex()));
      case SnapshotInstalled start -> startFrom(start, node, verdicts);
      case Recovered back -> moveEnd(node, places.get(back.lastIndex(), back.lastTerm()));
      case BecameLeader elected -> judgeLeader(elected, node, verdicts);
      case Committed committed when committed.counted() -> judgeCommit(committed, verdicts);
      default -> {}
    }
  }

  private void append(NodeId node, long index, long term) {
    Place place = places.get(index, term);
    if (place == null) {
      place = new Place(index, term, ends.get(node));
      places.put(index, term, place);
    }
    ends.put(node, place);
  }

  /** A log that agrees with a snapshot and is ahead of it keeps what it has confirmed. */
  private void startFrom(SnapshotInstalled snapshot, NodeId node, Verdicts verdicts) {
    Place place = places.get(snapshot.index(), snapshot.term());
    Place end = ends.get(node);
    if (place != null && end != null && end.index() > place.index() && place.isOnPathFrom(end)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s gave up its entries from %d to %d for a snapshot that its log agrees with",
          node,
          place.index() + 1,
          end.index());
    }
    moveEnd(node, place);
  }

  private void moveEnd(NodeId node, @Nullable Place end) {
    if (end == null) {
      ends.remove(node);
    } else {
      ends.put(node, end);
    }
  }

  private void judgeLeader(BecameLeader elected, NodeId node, Verdicts verdicts) {
    Elected leader = new Elected(ends.get(node), verdicts.sighting());
    leaders.put(elected.term(), leader);
    Commit furthest = null;
    for (Commit commit : commits.headMap(elected.term()).values()) {
      if (furthest == null || commit.place().index() > furthest.place().index()) {
        furthest = commit;
      }
    }
    if (furthest != null) {
      judge(furthest, leader, List.of(furthest.sighting(), leader.sighting()), verdicts);
    }
  }

  private void judgeCommit(Committed committed, Verdicts verdicts) {
    Place place = places.get(committed.index(), committed.entryTerm());
    if (place == null) {
      return;
    }
    Commit commit = new Commit(place, verdicts.sighting());
    commits.put(committed.term(), commit);
    for (Elected leader : leaders.tailMap(committed.term(), false).values()) {
      judge(commit, leader, List.of(leader.sighting(), commit.sighting()), verdicts);
    }
  }

  private static void judge(
      Commit commit, Elected leader, List<Sighting> evidence, Verdicts verdicts) {
    if (!commit.place().isOnPathFrom(leader.end())) {
      verdicts.violated(
          evidence,
          "entry %d of term %d was committed, and the later leader %s does not have it",
          commit.place().index(),
          commit.place().term(),
          leader.sighting().node());
    }
  }

  /** The last place of a log before an index; null when there is none. */
  private static @Nullable Place before(@Nullable Place end, long index) {
    Place place = end;
    while (place != null && place.index() >= index) {
      place = place.previous();
    }
    return place;
  }
}
