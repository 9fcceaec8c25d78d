package dev.faultline.protocols.paxos;

import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * The rules of Paxos: each method is one rule, and cites its section of "Paxos Made Simple" and its
 * name there, if it has one. All parts of a server share one instance. A flaw is a subclass that
 * overrides the one rule that it breaks.
 */
public class PaxosRules {
  /**
   * Returns a proposer's ballot for a round. No two proposers ever use the same ballot (sections
   * 2.2 and 2.5).
   */
  protected Ballot ballot(long round, NodeId proposer, long life) {
    return new Ballot(round, proposer, life);
  }

  /**
   * Runs an action once the acceptor's promise or acceptance is on stable storage, which its
   * response implies (section 2.5).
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

  /**
   * Returns whether to count a promise: only if it was given for the current ballot (section 2.2,
   * phase 2a).
   */
  protected boolean countsPromise(Ballot promised, Ballot current) {
    return promised.equals(current);
  }

  /**
   * Returns whether the votes come from a quorum. A quorum of promises lets a proposer issue a
   * value, and a quorum of acceptances chooses it; any two quorums share an acceptor (section 2.2).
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

  /** Returns whichever of two proposals, reported in promises, has the higher ballot (P2c). */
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
   * Returns the proposal toward which a learner counts an acceptance: exactly the accepted one,
   * with its ballot (section 2.2: a value is chosen when "a single proposal with that value has
   * been accepted by a majority").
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
