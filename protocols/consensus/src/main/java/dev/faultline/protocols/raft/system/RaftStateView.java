package dev.faultline.protocols.raft.system;

import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.OfSnapshot;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.stateview.LogShape;
import dev.faultline.stateview.Shapes;
import dev.faultline.stateview.StateView;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Draws the logs as the paper's figures 6 to 8 do: side by side, with the term of each entry. */
final class RaftStateView implements StateView {
  private record Position(long index, long term) {}

  private final Shapes shapes;
  private final LogShape logs;

  /** The term of the entry before each one. By Log Matching, the last entry determines a log. */
  private final Map<Position, Long> previousTerms = new HashMap<>();

  /** For each server, the last index up to which a crash cannot have changed its log. */
  private final Map<NodeId, Long> neverTruncated = new HashMap<>();

  RaftStateView(Shapes shapes) {
    this.shapes = shapes;
    logs = shapes.log("Logs", "term", "role", "term");
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        Appended.class, Truncated.class, Committed.class, Recovered.class, OfSnapshot.class);
  }

  @Override
  public void on(Fact fact, NodeId node) {
    switch (fact) {
      case Appended entry -> {
        logs.set(node, entry.index(), entry.term());
        previousTerms.put(new Position(entry.index(), entry.term()), entry.previousTerm());
      }
      case Truncated(long from) -> {
        truncate(node, from - 1);
        shapes.keyMoment("truncation");
      }
      case Committed committed -> logs.commit(node, committed.index());
      case SnapshotTaken snapshot -> logs.snapshot(node, snapshot.index());
      case OfSnapshot snapshot -> {
        if (snapshot instanceof SnapshotInstalled) {
          truncate(node, 0);
          shapes.keyMoment("snapshot transfer");
        }
        logs.snapshot(node, snapshot.index());
        logs.commit(node, snapshot.index());
      }
      case Recovered recovered -> recover(node, recovered);
      default -> {}
    }
  }

  private void truncate(NodeId node, long last) {
    logs.truncateAfter(node, last);
    neverTruncated.merge(node, last, Math::min);
  }

  /** A crash can undo a truncation, which brings back entries that the drawing no longer has. */
  private void recover(NodeId node, Recovered recovered) {
    logs.truncateAfter(node, recovered.lastIndex());
    logs.commit(node, 0);
    logs.snapshot(node, 0);
    long unchanged = Objects.requireNonNullElse(neverTruncated.remove(node), Long.MAX_VALUE);
    Long term = recovered.lastTerm();
    for (long index = recovered.lastIndex(); index > unchanged && term != null; index--) {
      logs.set(node, index, term);
      term = previousTerms.get(new Position(index, term));
    }
  }
}
