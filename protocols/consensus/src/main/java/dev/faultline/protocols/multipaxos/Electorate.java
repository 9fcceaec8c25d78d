package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import org.apiguardian.api.API;

/**
 * A configuration and which of its members decide.
 *
 * @param quorums over the servers of the voters
 */
@API(status = API.Status.STABLE)
public record Electorate(Configuration configuration, QuorumSystem quorums) {
  /** A vote in which nobody has taken part yet. */
  public Tally tally(Phase phase) {
    return new Tally(configuration, new Votes(quorums, phase));
  }

  /** A vote among the members. */
  public record Tally(Configuration configuration, Votes votes) {
    /** Counts a member once; anybody else, a server that lost its disk included, not at all. */
    public void add(Member voter) {
      if (configuration.voters().contains(voter)) {
        votes.add(voter.server());
      }
    }

    /** Do those who voted decide? */
    public boolean isQuorum() {
      return votes.isQuorum();
    }
  }
}
