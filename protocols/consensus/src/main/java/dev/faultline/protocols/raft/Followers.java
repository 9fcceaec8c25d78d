package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of the servers that it sends its log to, and what majorities of the voters
 * among them have in common. Counting costs no memory: it happens with every answer.
 */
final class Followers {
  private final Cluster cluster;
  private final RaftRules rules;
  private final int pipeline;
  private final Map<NodeId, Progress> byName = new HashMap<>();
  private Progress[] all = {};

  /** By electorate: how many voters it has. */
  private int[] voters = {};

  /** By electorate: room to sort the match indexes of its voters, and one more. */
  private long[][] sortedMatches = {};

  /** By electorate: does this server count there? */
  private boolean[] countsSelf = {};

  /**
   * @param pipeline the most batches under way to each, at least 1
   */
  Followers(Cluster cluster, RaftRules rules, int pipeline) {
    this.cluster = cluster;
    this.rules = rules;
    this.pipeline = pipeline;
  }

  /** All of them, in order. */
  Progress[] all() {
    return all;
  }

  /** One of them; null when the server is none. */
  @Nullable Progress get(NodeId server) {
    return byName.get(server);
  }

  /** Starts a term as leader; nothing is known of the followers. */
  void start(long lastIndex) {
    byName.clear();
    all = new Progress[0];
    adopt(lastIndex, 0);
  }

  /**
   * Goes by the configuration in force. Whoever it leaves out still gets the log, and with it the
   * news, until {@link #release}.
   *
   * @param round from which on the answers of new followers count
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
    become(now);
  }

  /** Is there one that is no member any more? */
  boolean includeRemoved() {
    for (Progress follower : all) {
      if (!follower.isMember()) {
        return true;
      }
    }
    return false;
  }

  /** Forgets the followers that are no members. */
  void releaseRemoved() {
    become(Arrays.stream(all).filter(Progress::isMember).toList());
  }

  /** Forgets a follower that is no member. */
  void release(Progress follower) {
    List<Progress> now = new ArrayList<>(Arrays.asList(all));
    now.remove(follower);
    become(now);
  }

  private void become(List<Progress> now) {
    all = now.toArray(Progress[]::new);
    byName.clear();
    int electorates = cluster.electorates();
    voters = new int[electorates];
    sortedMatches = new long[electorates][];
    countsSelf = new boolean[electorates];
    for (int electorate = 0; electorate < electorates; electorate++) {
      voters[electorate] = cluster.voters(electorate).size();
      sortedMatches[electorate] = new long[voters[electorate] + 1];
      countsSelf[electorate] = rules.countsItself(cluster.selfVotes(electorate));
    }
    for (Progress follower : all) {
      byName.put(follower.follower(), follower);
      Member member = follower.member();
      follower.seat(
          cluster.peers().contains(member),
          cluster.voters(0).contains(member),
          electorates > 1 && cluster.voters(1).contains(member));
    }
  }

  /**
   * The highest index that a majority holds on stable storage.
   *
   * @param ownMatch up to where this server counts; not at all where it has no vote (dissertation,
   *     section 4.2.2)
   */
  long indexOnMajority(long ownMatch) {
    long index = Long.MAX_VALUE;
    for (int electorate = 0; electorate < voters.length; electorate++) {
      index = Math.min(index, indexOnMajority(electorate, ownMatch));
    }
    return index;
  }

  private long indexOnMajority(int electorate, long ownMatch) {
    long[] sorted = sortedMatches[electorate];
    int count = 0;
    if (countsSelf[electorate]) {
      sorted[count++] = ownMatch;
    }
    for (Progress follower : all) {
      if (follower.votesIn(electorate)) {
        sorted[count++] = follower.matchIndex();
      }
    }
    Arrays.sort(sorted, 0, count);
    return sorted[count - rules.majority(voters[electorate])];
  }

  /** Did a majority, this server included, confirm a round or a later one? */
  boolean haveConfirmed(long round) {
    for (int electorate = 0; electorate < voters.length; electorate++) {
      int count = countsSelf[electorate] ? 1 : 0;
      for (Progress follower : all) {
        if (follower.votesIn(electorate) && follower.round() >= round) {
          count++;
        }
      }
      if (!rules.isStillLeader(count, voters[electorate])) {
        return false;
      }
    }
    return true;
  }

  /** Did a majority of these, members or not yet, confirm a round or a later one? */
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

  /** Did a majority, this server included, answer since this was last asked? */
  boolean takeHeard() {
    boolean heard = true;
    for (int electorate = 0; electorate < voters.length; electorate++) {
      heard &= countHeard(electorate) >= rules.majority(voters[electorate]);
    }
    for (Progress follower : all) {
      follower.forgetHeard();
    }
    return heard;
  }

  private int countHeard(int electorate) {
    int count = countsSelf[electorate] ? 1 : 0;
    for (Progress follower : all) {
      if (follower.votesIn(electorate) && follower.isHeard()) {
        count++;
      }
    }
    return count;
  }
}
