package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftDiagnosticFact.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftBehind;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftUnanswered;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a lagging server can catch up: it is told of a newer term (paper, section 5.1), gets
 * a snapshot if it needs compacted entries (section 7), and can append after that snapshot (figure
 * 13, step 7). Without this check, such a bug would show only when other servers fail too.
 */
public final class FollowerCatchUpInvariant extends ConsensusInvariant.RootCause {
  public FollowerCatchUpInvariant() {
    super(
        "raft/nobody-left",
        "A server that is left behind may never catch up, which goes unnoticed until another"
            + " one fails.",
        FollowerCatchUpInvariant::extractClaim,
        // Observes BecameLeader only because a check that sees no facts counts as undecided.
        List.of(BecameLeader.class, LeftBehind.class, LeftUnanswered.class, KeptOwnEntry.class));
  }

  private static @Nullable FactAssertion extractClaim(Fact fact, NodeId node) {
    return switch (fact) {
      case KeptOwnEntry kept -> RaftFactSummarizer.termOfEntry(fact, node);
      case Appended appended -> RaftFactSummarizer.termOfEntry(fact, node);
      case SnapshotInstalled installed -> RaftFactSummarizer.termOfEntry(fact, node);
      case LeftBehind left -> RaftFactSummarizer.endOfLog(fact, node);
      case Matched matched -> RaftFactSummarizer.endOfLog(fact, node);
      default -> RaftFactSummarizer.termOfServer(fact, node);
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof LeftBehind left) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s, leader of term %d, sends no snapshot to %s, which needs the compacted entry %d",
              node, left.term(), left.follower(), left.nextIndex()));
    } else if (fact instanceof LeftUnanswered left) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s does not inform %s, which is still in term %d, of the current term %d",
              node, left.asking(), left.requestTerm(), left.term()));
    } else if (fact instanceof KeptOwnEntry kept) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s keeps its entry %d of term %d, although the leader's snapshot has term %d at that index, so later entries cannot be appended",
              node, kept.index(), kept.term(), kept.snapshotTerm()));
    }
  }
}
