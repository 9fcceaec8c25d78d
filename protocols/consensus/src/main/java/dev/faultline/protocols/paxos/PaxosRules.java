package dev.faultline.protocols.paxos;

import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * The rules of Paxos, one method for each, with its section of "Paxos Made Simple". A flaw (an
 * injected bug) is a subclass that overrides the rule that it breaks. All roles of a server share
 * one instance.
 */
public class PaxosRules {
  /** Returns a ballot that no other proposer ever uses (sections 2.2 and 2.5). */
  protected Ballot ballot(long round, NodeId proposer, long incarnation) {
    return new Ballot(round, proposer, incarnation);
  }

  /**
   * An acceptor responds only once its promise or acceptance is on stable storage (section 2.5).
   */
  protected void whenDurable(Storage storage, Runnable action) {
    storage.whenDurable(action);
  }

  /** An acceptor recovers its promises and acceptances after a restart (section 2.5). */
  protected AcceptorState recover(AcceptorState stored) {
    return stored;
  }

  /**
   * An acceptor promises a ballot unless it has promised a higher one (section 2.2, phase 1b). It
   * also answers a duplicate request, because the first response may have been lost.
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

  /** A proposer counts only promises for its current ballot (section 2.2, phase 2a). */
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
   * Returns the proposal for which a learner counts an acceptance. Acceptances of one value under
   * different ballots do not add up (section 2.2: a value is chosen when "a single proposal with
   * that value has been accepted by a majority").
   */
  protected Proposal countsFor(Proposal accepted) {
    return accepted;
  }

  /**
   * Returns the back-off after a refusal, in nanoseconds, which ends duels between proposers
   * (section 2.4). It doubles each time, so that even slow ballots eventually stop overlapping.
   *
   * @param refusals how many earlier ballots for the key were refused
   * @param drawn a random number
   */
  protected long backOff(DurationRange range, int refusals, long drawn) {
    return range.draw(drawn) << Math.min(refusals, ProposerBackoff.MOST_DOUBLINGS);
  }
}
