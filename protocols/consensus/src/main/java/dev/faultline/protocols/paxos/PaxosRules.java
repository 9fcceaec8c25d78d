package dev.faultline.protocols.paxos;

import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * The rules of Paxos, one method each, with its section of the paper and, where the paper gives it
 * one, its name. The parts of a server share one object. A flawed variant overrides the one rule
 * that it breaks.
 */
public class PaxosRules {
  /** Different proposers choose from disjoint sets of numbers (section 2.2 and 2.5). */
  protected Ballot ballot(long round, NodeId proposer, long life) {
    return new Ballot(round, proposer, life);
  }

  /**
   * An acceptor's answer says that its promise or acceptance is on stable storage (section 2.5).
   *
   * @param action answers
   */
  protected void whenDurable(Storage storage, Runnable action) {
    storage.whenDurable(action);
  }

  /** An acceptor comes back with what it has promised and accepted (section 2.5). */
  protected AcceptorState recover(AcceptorState stored) {
    return stored;
  }

  /**
   * An acceptor answers a prepare request unless it has answered a higher one (section 2.2, phase
   * 1b). One that arrives again is answered again: the answer may have been lost.
   */
  protected boolean mayPromise(Ballot ballot, AcceptorState state) {
    return isHighest(ballot, state);
  }

  /**
   * A promise tells of the proposal with the highest ballot that the acceptor has accepted (section
   * 2.2, phase 1b).
   */
  protected Optional<Proposal> tells(AcceptorState state) {
    return state.accepted();
  }

  /** A promise counts for the ballot that it was given for (section 2.2, phase 2a). */
  protected boolean countsPromise(Ballot promised, Ballot current) {
    return promised.equals(current);
  }

  /**
   * Promises let a proposer issue a value, and acceptances choose it, once those who gave them are
   * a quorum: any two quorums have an acceptor in common (section 2.2).
   */
  protected boolean decide(Votes votes) {
    return votes.isQuorum();
  }

  /** P1a: an acceptor accepts a proposal unless it has answered a higher prepare request. */
  protected boolean mayAccept(Ballot ballot, AcceptorState state) {
    return isHighest(ballot, state);
  }

  /** Who accepts a proposal takes part in no lower ballot from then on (section 2.2, P1a). */
  protected AcceptorState accept(AcceptorState state, Proposal proposal) {
    return state.accepting(proposal);
  }

  private static boolean isHighest(Ballot ballot, AcceptorState state) {
    return state.promised().isEmpty() || ballot.compareTo(state.promised().get()) >= 0;
  }

  /** Of all proposals that promises tell of, that of the highest ballot counts (P2c). */
  protected Optional<Proposal> higher(Optional<Proposal> one, Optional<Proposal> other) {
    boolean otherIsHigher =
        other.isPresent()
            && (one.isEmpty() || other.get().ballot().compareTo(one.get().ballot()) > 0);
    return otherIsHigher ? other : one;
  }

  /**
   * P2c: a proposer issues the value of the highest-numbered proposal that a quorum told of, and
   * its own only when there is none.
   */
  protected String valueToIssue(Optional<Proposal> highestAccepted, String own) {
    return highestAccepted.map(Proposal::value).orElse(own);
  }

  /**
   * A learner counts acceptances of one proposal (section 2.2: a value is chosen when "a single
   * proposal with that value has been accepted by a majority").
   *
   * @return the proposal that the acceptance counts for
   */
  protected Proposal countsFor(Proposal accepted) {
    return accepted;
  }

  /**
   * How long a proposer waits before it disturbs whoever got in its way (section 2.4: two that keep
   * issuing higher ballots keep each other from getting anything chosen). Waits double, so that
   * ballots part however long they take; where servers are busy with ballots, that may be long.
   *
   * @param refusals how many ballots for the key were refused before this one
   * @param drawn a random number
   * @return nanoseconds
   */
  protected long backOff(DurationRange range, int refusals, long drawn) {
    return range.draw(drawn) << Math.min(refusals, Pace.MOST_DOUBLINGS);
  }
}
