package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the rules for membership changes. A leader starts a change only after the previous one
 * (dissertation, section 4.1) and an entry of its own term (Ongaro, raft-dev 2015) are committed.
 * It changes one voter at a time, except by joint consensus (paper, section 6). It uses the new
 * configuration at once, and steps down when its removal is committed (dissertation, section
 * 4.2.2). Without this check, such a bug would show only much later, as disjoint majorities.
 */
public final class SingleMembershipChangeInvariant extends ConsensusInvariant {
  private final Configuration initial;
  private final NodeIdMap<Configured> configured = new NodeIdMap<>();
  private final NodeIdMap<Leader> leaders = new NodeIdMap<>();

  private static final class Leader {
    private final Sighting elected;
    private final long term;
    private long commitIndex;
    private boolean ownTermCommitted;

    /** The log index of the last membership change that this leader started. */
    private long changedAt;

    Leader(BecameLeader elected, Sighting sighting) {
      this.term = elected.term();
      this.elected = sighting;
    }
  }

  public SingleMembershipChangeInvariant(List<NodeId> initialMembers) {
    super(
        "raft/one-change-at-a-time",
        "The old and the new members must not be able to decide without each other: two groups"
            + " could confirm different writes.",
        RaftFactSummarizer::changeInTerm,
        List.of(
            BecameLeader.class,
            BecameFollower.class,
            Recovered.class,
            Committed.class,
            Appended.class,
            Configured.class));
    initial = Configuration.initial(initialMembers);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Leader leader = leaders.get(node);
    switch ((RaftFact) fact) {
      case BecameLeader elected -> leaders.put(node, new Leader(elected, verdicts.sighting()));
      case BecameFollower follower -> leaders.remove(node);
      case Recovered recovered -> {
        leaders.remove(node);
        configured.remove(node);
      }
      case Committed committed when leader != null -> check(committed, leader, node, verdicts);
      case Appended appended when leader != null -> check(appended, leader, node, verdicts);
      case Configured next -> configured.put(node, next);
      default -> {}
    }
  }

  private void check(Committed committed, Leader leader, NodeId node, Verdicts verdicts) {
    leader.commitIndex = committed.index();
    leader.ownTermCommitted |= committed.entryTerm() == leader.term;
    if (leader.changedAt > 0) {
      Configured last = configured.get(node);
      if (last == null || last.index() < leader.changedAt) {
        reportViolation(
            leader,
            node,
            ViolationMessage.of("commits with a membership other than the latest one in its log"),
            verdicts);
      }
    }
  }

  private void check(Appended appended, Leader leader, NodeId node, Verdicts verdicts) {
    Configured last = configured.get(node);
    if (last != null
        && last.index() <= leader.commitIndex
        && !last.configuration().hasVoter(node)) {
      reportViolation(
          leader,
          node,
          ViolationMessage.of(
              "still appends entries after its removal from the voters was committed"),
          verdicts);
    }
    if (appended.command() instanceof Configuration next) {
      leader.changedAt = appended.index();
      ViolationMessage violation = violation(leader, last, next);
      if (violation != null) {
        reportViolation(leader, node, violation.withPrefix("changes the members "), verdicts);
      }
    }
  }

  private static void reportViolation(
      Leader leader, NodeId node, ViolationMessage violation, Verdicts verdicts) {
    verdicts.violated(
        List.of(leader.elected, verdicts.sighting()),
        violation.withPrefix(node + ", leader of term " + leader.term + ", "));
  }

  private @Nullable ViolationMessage violation(
      Leader leader, @Nullable Configured last, Configuration next) {
    if (!leader.ownTermCommitted) {
      return ViolationMessage.of("before it has committed an entry of its term");
    }
    if (last != null && last.index() > leader.commitIndex) {
      return ViolationMessage.of("before the previous change is committed");
    }
    return overlaps(last == null ? initial : last.configuration(), next)
        ? null
        : ViolationMessage.of(
            "so that a majority of the old voters need not overlap with one of the new voters");
  }

  private static boolean overlaps(Configuration last, Configuration next) {
    if (next.isJoint()) {
      return next.outgoing().equals(last.voters());
    }
    if (last.isJoint()) {
      return next.voters().equals(last.voters());
    }
    return missing(last.voters(), next.voters()) + missing(next.voters(), last.voters()) <= 1;
  }

  private static long missing(List<Member> from, List<Member> members) {
    return members.stream().filter(member -> !from.contains(member)).count();
  }
}
