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
   * @param action sends the response
   */
  protected void whenDurable(Storage storage, Runnable action) {
    storage.whenDurable(action);
  }

  /** An acceptor recovers its promises and acceptances after a restart (section 2.5). */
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
   * A promise reports the proposal with the highest ballot that the acceptor has accepted (section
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

  /** An acceptor that accepts a proposal rejects lower ballots from then on (section 2.2, P1a). */
  protected AcceptorState accept(AcceptorState state, Proposal proposal) {
    return state.accepting(proposal);
  }

  private static boolean isHighest(Ballot ballot, AcceptorState state) {
    return state.promised().isEmpty() || ballot.compareTo(state.promised().get()) >= 0;
  }

  /** Of the proposals that promises report, the one with the highest ballot counts (P2c). */
  protected Optional<Proposal> higher(Optional<Proposal> one, Optional<Proposal> other) {
    boolean otherIsHigher =
        other.isPresent()
            && (one.isEmpty() || other.get().ballot().compareTo(one.get().ballot()) > 0);
    return otherIsHigher ? other : one;
  }

  /**
   * P2c: a proposer issues the value of the highest-numbered proposal that a quorum reported, and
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
   * Returns the back-off after a refusal (section 2.4: dueling proposers keep each other from
   * getting anything chosen). It doubles each time, so that ballots eventually stop overlapping
   * even when busy servers make them slow.
   *
   * @param refusals how many ballots for the key were refused before this one
   * @param drawn a random number
   * @return nanoseconds
   */
  protected long backOff(DurationRange range, int refusals, long drawn) {
    return range.draw(drawn) << Math.min(refusals, Pace.MOST_DOUBLINGS);
  }
}
