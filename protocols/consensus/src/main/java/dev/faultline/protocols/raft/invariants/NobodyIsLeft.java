package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftConduct.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftConduct.LeftBehind;
import dev.faultline.protocols.raft.RaftConduct.LeftUnanswered;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Checks that no server is left behind: a requester in an older term learns the newer one (paper,
 * section 5.1), a follower that needs compacted entries gets a snapshot (section 7), and later
 * entries fit after it (figure 13, step 7). A stranded server is missed only when others fail, so
 * this check detects the root cause.
 */
public final class NobodyIsLeft implements Invariant {
  @Override
  public String name() {
    return "raft/nobody-left";
  }

  @Override
  public String reason() {
    return "A server that is left behind may never catch up, which goes unnoticed until another"
        + " one fails.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case KeptOwnEntry kept -> RaftClaimExtractor.termOfEntry(fact);
      case Appended appended -> RaftClaimExtractor.termOfEntry(fact);
      case SnapshotInstalled installed -> RaftClaimExtractor.termOfEntry(fact);
      case LeftBehind left -> RaftClaimExtractor.endOfLog(fact, node);
      case Matched matched -> RaftClaimExtractor.endOfLog(fact, node);
      default -> RaftClaimExtractor.termOfServer(fact, node);
    };
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    // BecameLeader is only counted: a check that sees no fact would be reported as not run.
    return List.of(BecameLeader.class, LeftBehind.class, LeftUnanswered.class, KeptOwnEntry.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof LeftBehind left) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s, leader of term %d, sends %s no snapshot, which needs entry %d",
          node,
          left.term(),
          left.follower(),
          left.nextIndex());
    } else if (fact instanceof LeftUnanswered left) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s does not tell %s, which is in term %d, of term %d",
          node,
          left.asking(),
          left.requestTerm(),
          left.term());
    } else if (fact instanceof KeptOwnEntry kept) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s keeps its entry %d of term %d though the leader's snapshot ends with one of term %d:"
              + " the entries that follow do not fit",
          node,
          kept.index(),
          kept.term(),
          kept.snapshotTerm());
    }
  }
}
