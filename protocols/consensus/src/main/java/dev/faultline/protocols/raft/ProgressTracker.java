package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's {@link Progress} for each follower, and the quorum calculations on it. The
 * calculations run on every response, so they do not allocate.
 */
final class ProgressTracker {
  private final ClusterMembership cluster;
  private final RaftRules rules;
  private final int pipeline;
  private final NodeIdMap<Progress> byName = new NodeIdMap<>();
  private Progress[] all = {};

  /** A joint configuration has two voter sets, and any other has one. */
  private VoterSet[] voterSets = {};

  private static final class VoterSet {
    final int size;
    final Progress[] followers;

    /** Whether this server counts toward the majority. */
    final boolean countsSelf;

    /** A reusable buffer for sorting match indexes, including the leader's. */
    final long[] sortedMatches;

    VoterSet(int size, Progress[] followers, boolean countsSelf) {
      this.size = size;
      this.followers = followers;
      this.countsSelf = countsSelf;
      this.sortedMatches = new long[size + 1];
    }
  }

  ProgressTracker(ClusterMembership cluster, RaftRules rules, int pipeline) {
    this.cluster = cluster;
    this.rules = rules;
    this.pipeline = pipeline;
  }

  /** Returns the progress of all followers, in a stable order. */
  Progress[] all() {
    return all;
  }

  @Nullable Progress get(NodeId server) {
    return byName.get(server);
  }

  /** Resets all progress at the start of a term as leader. */
  void start(long lastIndex) {
    byName.clear();
    all = new Progress[0];
    adopt(lastIndex, 0);
  }

  /**
   * Switches to the active configuration. Removed servers keep receiving the log until {@link
   * #release}, so that they learn of their removal.
   *
   * @param round the first heartbeat round whose responses count for new followers
   */
  void adopt(long lastIndex, long round) {
    List<Progress> now = new ArrayList<>();
    for (Member peer : cluster.peers()) {
      Progress known = byName.get(peer.server());
      now.add(
          known != null && known.member().equals(peer)
              ? known
              : new Progress(peer, lastIndex, round, pipeline));
    }
    for (Progress known : all) {
      if (now.stream().noneMatch(other -> other.follower().equals(known.follower()))) {
        now.add(known);
      }
    }
    rebuild(now);
  }

  boolean hasRemoved() {
    for (Progress follower : all) {
      if (!follower.isMember()) {
        return true;
      }
    }
    return false;
  }

  void releaseRemoved() {
    rebuild(Arrays.stream(all).filter(Progress::isMember).toList());
  }

  void release(Progress follower) {
    List<Progress> now = new ArrayList<>(Arrays.asList(all));
    now.remove(follower);
    rebuild(now);
  }

  private void rebuild(List<Progress> now) {
    all = now.toArray(Progress[]::new);
    byName.clear();
    voterSets = cluster.voterSets().stream().map(this::voterSet).toArray(VoterSet[]::new);
    for (Progress follower : all) {
      byName.put(follower.follower(), follower);
      follower.setMember(cluster.peers().contains(follower.member()));
    }
  }

  private VoterSet voterSet(List<Member> voters) {
    return new VoterSet(
        voters.size(),
        Arrays.stream(all).filter(each -> voters.contains(each.member())).toArray(Progress[]::new),
        rules.countsItself(voters.contains(cluster.self())));
  }

  /**
   * Returns the highest index that a majority holds on stable storage. The leader's own match index
   * counts only in voter sets that include the leader (dissertation, section 4.2.2).
   */
  long indexOnMajority(long ownMatch) {
    long index = Long.MAX_VALUE;
    for (VoterSet voters : voterSets) {
      index = Math.min(index, indexOnMajority(voters, ownMatch));
    }
    return index;
  }

  private long indexOnMajority(VoterSet voters, long ownMatch) {
    long[] sorted = voters.sortedMatches;
    int count = 0;
    if (voters.countsSelf) {
      sorted[count++] = ownMatch;
    }
    for (Progress follower : voters.followers) {
      sorted[count++] = follower.matchIndex();
    }
    Arrays.sort(sorted, 0, count);
    return sorted[count - rules.majority(voters.size)];
  }

  /** Returns whether a majority, including this server, acknowledged this round or a later one. */
  boolean haveConfirmed(long round) {
    for (VoterSet voters : voterSets) {
      int count = voters.countsSelf ? 1 : 0;
      for (Progress follower : voters.followers) {
        if (follower.round() >= round) {
          count++;
        }
      }
      if (!rules.isStillLeader(count, voters.size)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a majority of the given voters acknowledged this round or a later one. */
  boolean haveConfirmed(List<Member> voters, long round) {
    int count = 0;
    for (Member voter : voters) {
      Progress follower = byName.get(voter.server());
      boolean confirmed =
          follower != null && follower.member().equals(voter) && follower.round() >= round;
      if (confirmed || voter.equals(cluster.self())) {
        count++;
      }
    }
    return count >= rules.majority(voters.size());
  }

  /** Returns whether a majority, including this server, responded since the previous call. */
  boolean pollRecentActive() {
    boolean heard = true;
    for (VoterSet voters : voterSets) {
      heard &= countRecentActive(voters) >= rules.majority(voters.size);
    }
    for (Progress follower : all) {
      follower.clearRecentActive();
    }
    return heard;
  }

  private int countRecentActive(VoterSet voters) {
    int count = voters.countsSelf ? 1 : 0;
    for (Progress follower : voters.followers) {
      if (follower.isRecentActive()) {
        count++;
      }
    }
    return count;
  }
}
