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
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader commits an entry of its own term as soon as it knows that a majority holds
 * the entry (paper, figure 2, "Rules for Servers, Leaders"). The library raftos failed to, once its
 * log held an uncommitted entry of an earlier term (pull request 30).
 *
 * <p>Only followers count toward the majority, because no fact shows when the leader's own log is
 * durable. So the check needs at least three servers. It uses the newest configuration in the
 * leader's log (dissertation, section 4.1).
 */
public final class CommitWithoutDelayInvariant extends ConsensusInvariant {
  private final Configuration initial;
  private final NodeIdMap<Configuration> configurations = new NodeIdMap<>();
  private final NodeIdMap<Leader> leaders = new NodeIdMap<>();

  private static final class Leader {
    private final long term;

    /** The index of the first log entry of the leader's own term. */
    private final long firstOwnIndex;

    private final Map<NodeId, Sighting> matches = new LinkedHashMap<>();
    private long commitIndex;

    /** An upper bound on the indexes in {@link #matches}. */
    private long highestMatch;

    Leader(BecameLeader elected) {
      term = elected.term();
      firstOwnIndex = elected.lastIndex() + 1;
    }

    boolean isOnMajority(long index, List<Member> voters) {
      int count = 0;
      for (int i = 0; i < voters.size(); i++) {
        if (hasMatched(voters.get(i).server(), index)) {
          count++;
        }
      }
      return count > voters.size() / 2;
    }

    private boolean hasMatched(NodeId follower, long index) {
      Sighting match = matches.get(follower);
      return match != null && index(match) >= index;
    }
  }

  public CommitWithoutDelayInvariant(List<NodeId> initialMembers) {
    super(
        "raft/commit-follows-majority",
        "A leader that does not notice that an entry is safely stored never tells the client,"
            + " who waits for an answer.",
        RaftFactSummarizer::replicationInTerm,
        List.of(
            BecameLeader.class,
            BecameFollower.class,
            Recovered.class,
            Configured.class,
            Matched.class,
            Appended.class,
            Committed.class));
    initial = Configuration.initial(initialMembers);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Leader leader = leaders.get(node);
    switch ((RaftFact) fact) {
      case BecameLeader elected -> leaders.put(node, new Leader(elected));
      case BecameFollower follower -> leaders.remove(node);
      case Recovered recovered -> {
        leaders.remove(node);
        configurations.remove(node);
      }
      case Configured configured -> configure(leader, node, configured.configuration());
      case Committed committed when leader != null -> leader.commitIndex = committed.index();
      case Appended appended when leader != null -> check(leader, node, verdicts);
      case Matched matched when leader != null -> {
        check(leader, node, verdicts);
        leader.matches.put(matched.follower(), verdicts.sighting());
        leader.highestMatch = Math.max(leader.highestMatch, matched.index());
      }
      default -> {}
    }
  }

  /** Drops the match indexes of removed members, which start afresh if they rejoin. */
  private void configure(@Nullable Leader leader, NodeId node, Configuration configuration) {
    configurations.put(node, configuration);
    if (leader != null) {
      leader.matches.keySet().removeIf(follower -> configuration.member(follower).isEmpty());
    }
  }

  private void check(Leader leader, NodeId node, Verdicts verdicts) {
    long nextToCommit = Math.max(leader.firstOwnIndex, leader.commitIndex + 1);
    if (leader.highestMatch < nextToCommit) {
      return;
    }
    Configuration members = configurations.getOrDefault(node, initial);
    if (leader.isOnMajority(nextToCommit, members.voters())
        && (!members.isJoint() || leader.isOnMajority(nextToCommit, members.outgoing()))) {
      verdicts.violated(
          leader.matches.values().stream()
              .filter(match -> index(match) >= nextToCommit)
              .sorted(Comparator.comparingLong(Sighting::event))
              .toList(),
          ViolationMessage.of(
              "%s, leader of term %d, does not commit entry %d, although a majority has acknowledged it",
              node, leader.term, nextToCommit));
    }
  }

  private static long index(Sighting match) {
    return match.fact() instanceof Matched matched ? matched.index() : 0;
  }
}
