package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader commits only entries that a majority has on stable storage (paper, section
 * 5.3; figure 2, "Persistent state"), or both majorities during joint consensus (section 6). Every
 * server that was counted must still have the entries after a restart; the leader is counted only
 * if its followers alone were no majority. Without this check, such a bug would show only much
 * later, as a lost committed entry.
 *
 * <p>An acknowledgement is not checked if its follower has since entered a newer term, because the
 * newer leader may have replaced the entries.
 */
public final class StoredByMajority extends ConsensusInvariant.RootCause {
  private final Configuration initial;
  private final NodeIdMap<Server> servers = new NodeIdMap<>();

  private static final class Server {
    /**
     * The server's current term, or {@code Long.MAX_VALUE} until it reports one. This skips the
     * check for responses that the server sent before it lost its disk.
     */
    private long term = Long.MAX_VALUE;

    private long lastIndex;

    /** The highest index for which this server was counted toward a majority. */
    private long counted;

    private @Nullable Sighting evidence;
    private Configuration configuration;

    /** The match index of each follower, while this server is leader. */
    private final NodeIdMap<Long> matches = new NodeIdMap<>();

    Server(Configuration configuration) {
      this.configuration = configuration;
    }

    /**
     * Switches to a new configuration. Removed members are assumed to hold every entry, because
     * their acknowledgements are no longer reported as facts.
     */
    void adopt(Configuration next) {
      for (Member member : configuration.members()) {
        if (next.member(member.server()).isEmpty()) {
          matches.put(member.server(), Long.MAX_VALUE);
        }
      }
      configuration = next;
    }

    void match(NodeId follower, long index) {
      matches.put(follower, Math.max(index, matches.getOrDefault(follower, index)));
    }

    void countTo(long index, Sighting sighting) {
      if (index > counted) {
        counted = index;
        evidence = sighting;
      }
    }

    void endAt(long index) {
      lastIndex = index;
      counted = Math.min(counted, index);
    }

    int followersWith(long index, List<Member> voters) {
      int count = 0;
      for (int i = 0; i < voters.size(); i++) {
        Long match = matches.get(voters.get(i).server());
        if (match != null && match >= index) {
          count++;
        }
      }
      return count;
    }
  }

  public StoredByMajority(List<NodeId> initialMembers) {
    super(
        "raft/stored-by-majority",
        "A write is confirmed when most servers have it on disk. If one was counted that does"
            + " not have it, a few crashes could lose the write.",
        RaftFactSummarizer::endOfLog,
        List.of(
            Appended.class,
            FoundBlankDisk.class,
            Recovered.class,
            BecameFollower.class,
            BecameCandidate.class,
            BecameLeader.class,
            Configured.class,
            Matched.class,
            Committed.class,
            Truncated.class,
            SnapshotInstalled.class));
    initial = Configuration.initial(initialMembers);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Server server = servers.get(node);
    if (server == null) {
      server = new Server(initial);
      servers.put(node, server);
    }
    switch ((RaftFact) fact) {
      case FoundBlankDisk blank -> servers.remove(node);
      case Appended appended -> server.lastIndex = appended.index();
      case Recovered recovered -> recover(recovered, server, node, verdicts);
      case BecameFollower following -> server.term = following.term();
      case BecameCandidate standing -> server.term = standing.term();
      case BecameLeader elected -> server.matches.clear();
      case Configured configured -> server.adopt(configured.configuration());
      case Matched matched -> match(matched, server, node, verdicts);
      case Committed committed when committed.counted() ->
          commit(committed, server, node, verdicts);
      case Truncated cut -> server.endAt(cut.fromIndex() - 1);
      case SnapshotInstalled snapshot -> server.endAt(snapshot.index());
      default -> {}
    }
  }

  private void match(Matched matched, Server leader, NodeId node, Verdicts verdicts) {
    leader.match(matched.follower(), matched.index());
    Server follower = servers.get(matched.follower());
    if (follower == null || follower.term > matched.term()) {
      return;
    }
    follower.countTo(matched.index(), verdicts.sighting());
    if (follower.term < matched.term() || follower.lastIndex < matched.index()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s, leader of term %d, counts %s as a replica of entry %d, but that follower is in term %d with last index %d",
              node,
              matched.term(),
              matched.follower(),
              matched.index(),
              follower.term,
              follower.lastIndex));
    }
  }

  private static void commit(Committed committed, Server leader, NodeId node, Verdicts verdicts) {
    Configuration members = leader.configuration;
    count(committed, leader, members.voters(), node, verdicts);
    if (members.isJoint()) {
      count(committed, leader, members.outgoing(), node, verdicts);
    }
  }

  private static void count(
      Committed committed, Server leader, List<Member> voters, NodeId node, Verdicts verdicts) {
    int majority = voters.size() / 2 + 1;
    int followers = leader.followersWith(committed.index(), voters);
    if (followers >= majority) {
      return;
    }
    leader.countTo(committed.index(), verdicts.sighting());
    if (followers + (Configuration.contains(voters, node) ? 1 : 0) < majority) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s, leader of term %d, committed entry %d, which no majority has confirmed",
          node,
          committed.term(),
          committed.index());
    }
  }

  private void recover(Recovered recovered, Server server, NodeId node, Verdicts verdicts) {
    if (recovered.lastIndex() < server.counted && server.evidence != null) {
      verdicts.violated(
          List.of(server.evidence, verdicts.sighting()),
          ViolationMessage.of(
              "%s was counted as a replica of entry %d, but its last index after a restart is %d",
              node, server.counted, recovered.lastIndex()));
    }
    server.endAt(recovered.lastIndex());
    if (recovered.term() > 0) {
      server.term = recovered.term();
    }
    server.configuration = initial;
  }
}
