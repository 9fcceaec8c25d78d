package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader starts a membership change only once the last one (dissertation, section
 * 4.1) and an entry of its own term (Ongaro, raft-dev 2015) are committed, and changes one voter at
 * a time except by joint consensus (paper, section 6). It must use the new configuration at once,
 * and step down when its removal is committed (section 4.2.2). A violation leads to disjoint
 * majorities only much later, so this check detects the root cause.
 */
public final class OneChangeAtATime implements Invariant {
  private final Configuration initial;
  private final Map<NodeId, Configured> configured = new HashMap<>();
  private final Map<NodeId, Leader> leaders = new HashMap<>();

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

  /**
   * @param servers the initial members
   */
  public OneChangeAtATime(List<NodeId> servers) {
    initial = Configuration.initial(servers);
  }

  @Override
  public String name() {
    return "raft/one-change-at-a-time";
  }

  @Override
  public String reason() {
    return "The old and the new members must not be able to decide without each other: two groups"
        + " could confirm different writes.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return RaftClaimExtractor.changeInTerm(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        BecameLeader.class,
        BecameFollower.class,
        Recovered.class,
        Committed.class,
        Appended.class,
        Configured.class);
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
        reportViolation(leader, node, "commits by other members than those in its log", verdicts);
      }
    }
  }

  private void check(Appended appended, Leader leader, NodeId node, Verdicts verdicts) {
    Configured last = configured.get(node);
    if (last != null
        && last.index() <= leader.commitIndex
        && !last.configuration().hasVoter(node)) {
      reportViolation(leader, node, "goes on although it has no vote any more", verdicts);
    }
    if (appended.command() instanceof Configuration next) {
      leader.changedAt = appended.index();
      String mistake = mistake(leader, last, next);
      if (mistake != null) {
        reportViolation(leader, node, "changes the members " + mistake, verdicts);
      }
    }
  }

  private static void reportViolation(
      Leader leader, NodeId node, String mistake, Verdicts verdicts) {
    verdicts.violated(
        List.of(leader.elected, verdicts.sighting()),
        "%s, leader of term %d, %s",
        node,
        leader.term,
        mistake);
  }

  private @Nullable String mistake(Leader leader, @Nullable Configured last, Configuration next) {
    if (!leader.ownTermCommitted) {
      return "before it has committed an entry of its term";
    }
    if (last != null && last.index() > leader.commitIndex) {
      return "before the last change is committed";
    }
    return overlaps(last == null ? initial : last.configuration(), next)
        ? null
        : "so that two majorities need not overlap";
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
