package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import java.util.List;

/**
 * A cluster configuration together with the quorum system of its voters.
 *
 * @param quorums the quorum system over the voters' servers
 */
public record Electorate(Configuration configuration, QuorumSystem quorums) {
  /** Returns an empty tally for a phase. */
  public Tally tally(Phase phase) {
    return new Tally(configuration, new Votes(quorums, phase));
  }

  /** Counts the votes of a configuration's voters. */
  public record Tally(Configuration configuration, Votes votes) {
    /** Counts a voter's vote once. Ignores non-voters, including a former voter with a new disk. */
    public void add(Member voter) {
      if (isVoter(voter)) {
        votes.add(voter.server());
      }
    }

    /** Quorum systems keep the order of the voters, so a voter is found without a search. */
    private boolean isVoter(Member member) {
      List<Member> voters = configuration.voters();
      int position = Long.numberOfTrailingZeros(votes.members().bit(member.server()));
      return (position < voters.size() && voters.get(position).equals(member))
          || voters.contains(member);
    }

    /** Returns whether the votes so far form a quorum. */
    public boolean isQuorum() {
      return votes.isQuorum();
    }
  }
}
