package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.durable.WriteAheadLog.Torn;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.LeaseRules;
import dev.faultline.protocols.replicated.SessionRules;
import dev.faultline.values.NodeId;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules of Multi-Paxos, one method for each, with its source. A flaw (an injected bug) is a
 * subclass that overrides the rule that it breaks. All components of a server share one instance.
 */
public class MultiPaxosRules extends SessionRules {
  /**
   * Runs an action once the server's promises and acceptances are on stable storage. An acceptor
   * must wait for this before it responds or counts its own vote (Paxos Made Simple, section 2.5).
   *
   * @param action sends the response, or counts the server's own vote
   */
  protected void whenDurable(Storage storage, Runnable action) {
    storage.whenDurable(action);
  }

  /** An acceptor recovers its promised ballot after a restart (Paxos Made Simple, section 2.5). */
  protected Ballot recoverPromise(Ballot stored) {
    return stored;
  }

  /**
   * Returns whether damage in the write-ahead log is a torn write, which recovery may truncate.
   * Only the unsynced tail qualifies, because other servers rely on synced records (Paxos Made
   * Simple, section 2.5; Alagappan et al., FAST 2018).
   *
   * @param whole the position where the undamaged records end
   * @param vouched the position up to which records are known to have been synced
   */
  protected boolean isTorn(long whole, long vouched) {
    return Torn.UNLESS_VOUCHED_FOR.isTorn(whole, vouched);
  }

  /**
   * Returns a server's ballot for a round. No two servers ever use the same ballot (Paxos Made
   * Simple, section 2.5).
   */
  protected Ballot ballot(long round, NodeId server) {
    return new Ballot(round, server);
  }

  /**
   * Returns whether a message names this server's current disk ID. Other messages are ignored,
   * because a new disk does not hold the promises of the old one (Kafka, KIP-853).
   */
  protected boolean isMeantFor(long namedDisk, long ownDisk) {
    return namedDisk == ownDisk;
  }

  /** An acceptor promises any ballot at or above its last promise (Paxos Made Simple, 2.2). */
  protected boolean mayPromise(Ballot promised, Ballot asked) {
    return asked.compareTo(promised) >= 0;
  }

  /**
   * A server with a live leader ignores candidates, unless that leader is transferring leadership
   * to them (as in Raft: Ongaro's dissertation, sections 4.2.3 and 9.6). A transfer by one leader
   * does not override a second live leader. There can be two during a reconfiguration, if old
   * voters elect one before they learn that they were replaced.
   *
   * @param hearsOther whether the server has a live leader other than the transferring one
   */
  protected boolean ignoresCandidate(boolean hearsOther) {
    return hearsOther;
  }

  /**
   * Returns the rules for leader leases (Paxos Made Live, section 5.2; as in Raft: Ongaro's
   * dissertation, section 6.4.1).
   *
   * <p>Lease reads are safe for this reason. A server that has answered the leader {@linkplain
   * #ignoresCandidate ignores candidates} for the shortest election timeout on its own clock, and
   * does not campaign earlier itself. After a restart it behaves as if it had just heard a leader.
   * The servers that answered form a phase 2 quorum for the leader's next slot, so they intersect
   * every phase 1 quorum for that slot (Flexible Paxos, section 4). Without a phase 1 quorum, no
   * other leader can propose for that slot or a later one. So no value is chosen without this
   * leader's knowledge, even if the membership changes. The leader has executed all earlier chosen
   * values once it {@linkplain #knowsAcknowledged knows what earlier leaders acknowledged}.
   */
  protected LeaseRules leases() {
    return new LeaseRules();
  }

  /** An acceptor accepts unless it has promised not to (Paxos Made Simple, section 2.2, P1a). */
  protected boolean mayAccept(Ballot promised, Ballot proposed) {
    return proposed.compareTo(promised) >= 0;
  }

  /**
   * Returns whichever of two acceptances for a slot has the higher ballot. A new leader re-proposes
   * the value with the highest ballot that a quorum reported (Paxos Made Simple, section 2.2, P2c).
   *
   * @param known the acceptance with the highest ballot so far; null when there is none
   */
  protected Acceptance higher(@Nullable Acceptance known, Acceptance reported) {
    return known == null || reported.ballot().isAbove(known.ballot()) ? reported : known;
  }

  /**
   * Returns whether a promise counts toward the phase 1 quorum of a slot. A promise omits the
   * accepted values of slots that the acceptor knew to be chosen, so it counts only for later slots
   * (Paxos Made Simple, section 2.2, P2c).
   *
   * @param chosen the last slot that the acceptor knew to be chosen
   */
  protected boolean tellsAccepted(long chosen, long slot) {
    return chosen < slot;
  }

  /**
   * A leader re-proposes the value that phase 1 reported for a slot, or a no-op if there was none
   * (Paxos Made Simple, section 2.2, P2c, and section 3).
   *
   * @param accepted the acceptance with the highest ballot; null for none
   */
  protected Command valueToPropose(@Nullable Acceptance accepted) {
    return accepted == null ? new Command.NoOp() : accepted.value();
  }

  /**
   * Returns whether the counted votes come from a quorum of the slot's voters. A quorum of promises
   * elects a leader, and a quorum of acceptances chooses a value (Paxos Made Simple, section 2.2).
   */
  protected boolean decide(Tally tally) {
    return tally.isQuorum();
  }

  /**
   * Returns the next slot to propose for. A leader skips none: it fills the gaps between recovered
   * slots with no-ops, so that later slots can be executed (Paxos Made Simple, section 3).
   *
   * @param slot the first slot that the leader has not proposed for
   * @param accepted the acceptances that phase 1 reported, by slot
   */
  protected long nextSlot(long slot, NavigableMap<Long, Acceptance> accepted) {
    return slot;
  }

  /**
   * Pre-vote: a server asks whether a quorum would promise before it raises its ballot (as in Raft:
   * Ongaro's dissertation, section 9.6).
   */
  protected boolean asksFirst(MultiPaxosConfig config) {
    return config.preVote();
  }

  /**
   * Returns whether to count a promise: only if it was given for the current ballot (Paxos Made
   * Simple, section 2.2).
   */
  protected boolean countsPromise(Ballot promised, Ballot current) {
    return promised.equals(current);
  }

  /**
   * A leader or candidate steps down when it sees a higher ballot (Paxos Made Simple, section 2.5).
   */
  protected boolean givesWay(Ballot own, Ballot heard) {
    return heard.isAbove(own);
  }

  /**
   * A leader proposes only for slots whose configuration it knows: at most a window beyond the last
   * chosen slot (Paxos Made Simple, section 3).
   *
   * @param window the delay in slots before a chosen configuration takes effect
   */
  protected boolean isWithinWindow(long slot, long chosen, int window) {
    return slot <= chosen + window;
  }

  /**
   * A leader proposes no configuration until the previous one is in effect, because each builds on
   * the last (Reconfiguring a State Machine, section 3).
   */
  protected boolean mayReconfigure(boolean inProgress) {
    return !inProgress;
  }

  /**
   * A new member becomes a voter only once it has caught up, apart from the slots in flight. A
   * lagging voter would count as a failed one (as in Raft: Ongaro's dissertation, section 4.2.1).
   */
  protected boolean mayJoin(boolean upToDate) {
    return upToDate;
  }

  /**
   * Returns whether replaced members may be shut down. A quorum of the new members must first learn
   * every value that the old configuration chose, since no other server has those values
   * (Reconfiguring a State Machine, section 3).
   */
  protected boolean mayRetire(boolean quorumKnows) {
    return quorumKnows;
  }

  /**
   * Returns whether this slot is the next one to learn. Slots are learned in order, each once
   * (Paxos Made Simple, section 3).
   */
  protected boolean isNext(long slot, long chosen) {
    return slot == chosen + 1;
  }

  /**
   * Returns whether to count an acceptance: only if it was given under the current ballot (Paxos
   * Made Simple, section 2.2).
   */
  protected boolean counts(Ballot accepted, Ballot current) {
    return accepted.equals(current);
  }

  /**
   * Returns whether a follower's accepted value for a slot is the one that the leader announced as
   * chosen. That is certain only if it was accepted under the leader's ballot, because a ballot has
   * one value per slot.
   */
  protected boolean knowsValue(Ballot accepted, Ballot leaders) {
    return accepted.equals(leaders);
  }

  /**
   * Returns whether a leader has executed every slot that an earlier leader may have acknowledged
   * to a client. Only then may it answer reads.
   *
   * @param lastRecovered the last slot that its phase 1 recovered
   */
  protected boolean knowsAcknowledged(long executed, long lastRecovered) {
    return executed >= lastRecovered;
  }

  /**
   * Before it serves a read, a leader confirms its leadership with a quorum (as in Raft: Ongaro's
   * dissertation, section 6.4).
   */
  protected boolean isStillLeader(boolean quorumConfirmed) {
    return quorumConfirmed;
  }

  /**
   * A follower serves a read once it has executed the read slot, which is the leader's last chosen
   * slot at the time of the request (as in Raft: Ongaro's dissertation, section 6.4).
   */
  protected boolean mayAnswerRead(long readSlot, long executed) {
    return readSlot <= executed;
  }

  /**
   * Check-quorum: a leader steps down unless a quorum has responded (as in Raft: Ongaro's
   * dissertation, section 6.2).
   *
   * @param heardQuorum whether a quorum has responded since the last check
   */
  protected boolean mayStayLeader(boolean heardQuorum) {
    return heardQuorum;
  }
}
