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
 * The safety rules of Multi-Paxos, one method each, with its source. The parts of a server share
 * one object. A flawed variant overrides the one rule that it breaks.
 */
public class MultiPaxosRules extends SessionRules {
  /**
   * Before an acceptor answers, and before a server counts its own answer, what was promised or
   * accepted is on stable storage (Simple, section 2.5).
   *
   * @param action answers or counts
   */
  protected void whenDurable(Storage storage, Runnable action) {
    storage.whenDurable(action);
  }

  /**
   * An acceptor comes back with what it promised (Simple, section 2.5).
   *
   * @param stored the highest ballot that it had answered
   */
  protected Ballot recoverPromise(Ballot stored) {
    return stored;
  }

  /**
   * Only the end of the write-ahead log may be cut off after a crash: what a sync had covered,
   * others rely on (Simple, section 2.5; Alagappan et al., FAST 2018).
   *
   * @param whole the position where the undamaged records end
   * @param vouched the position up to which records are known to have been durable
   */
  protected boolean isTorn(long whole, long vouched) {
    return Torn.UNLESS_VOUCHED_FOR.isTorn(whole, vouched);
  }

  /** Different servers draw their ballots from disjoint sets (Simple, section 2.5). */
  protected Ballot ballot(long round, NodeId server) {
    return new Ballot(round, server);
  }

  /** A message is for the member whose disk it names; another disk made no promises (KIP-853). */
  protected boolean isMeantFor(long namedDisk, long ownDisk) {
    return namedDisk == ownDisk;
  }

  /** An acceptor promises anything above its last promise, and the same again (Simple, 2.2). */
  protected boolean mayPromise(Ballot promised, Ballot asked) {
    return asked.compareTo(promised) >= 0;
  }

  /**
   * While a server hears a leader, it helps nobody to replace it, unless that leader wants it (as
   * in Raft: Ongaro's dissertation, sections 4.2.3 and 9.6). A leader speaks for itself, not for
   * another that the server has heard as well: while members change, there can be two, one for
   * those who decided before, and do not know that everything there is chosen.
   *
   * @param hearsOther did the server hear another leader than the one that wants the candidate?
   */
  protected boolean ignoresCandidate(boolean hearsOther) {
    return hearsOther;
  }

  /**
   * How long a leader may answer reads on its own (Live, section 5.2; as in Raft: Ongaro's
   * dissertation, section 6.4.1).
   *
   * <p>Who has answered the leader {@linkplain #ignoresCandidate promises nobody else} for the
   * shortest election timeout on its own clock, and stands no earlier itself; nor after a restart,
   * with which it begins as if it had just heard a leader. The servers that answered are a quorum
   * of phase 2 among those who decide on the leader's next slot, and so meet each quorum of phase 1
   * for that slot (Flexible, section 4). Without one, no other leader proposes for it or for any
   * after it: whatever the members are by then, nothing is chosen that this leader does not know.
   * What was chosen before, it has executed once it {@linkplain #knowsAcknowledged knows what
   * earlier leaders acknowledged}.
   */
  protected LeaseRules leases() {
    return new LeaseRules();
  }

  /** An acceptor accepts unless it has promised not to (Simple, section 2.2, P1a). */
  protected boolean mayAccept(Ballot promised, Ballot proposed) {
    return proposed.compareTo(promised) >= 0;
  }

  /**
   * Of what a quorum accepted in a slot, the value of the highest ballot is proposed again (Simple,
   * section 2.2, P2c).
   *
   * @param known the highest until now; null when there is none
   */
  protected Acceptance higher(@Nullable Acceptance known, Acceptance reported) {
    return known == null || reported.ballot().isAbove(known.ballot()) ? reported : known;
  }

  /**
   * A promise tells what its acceptor accepted in the slots that it does not know to be chosen, and
   * counts for those only (Simple, section 2.2, P2c).
   *
   * @param chosen up to here the acceptor knew what was chosen
   */
  protected boolean tellsAccepted(long chosen, long slot) {
    return chosen < slot;
  }

  /**
   * A leader proposes again what a quorum told of, and in a slot where it told of nothing, a
   * command without effect (Simple, section 2.2, P2c, and section 3).
   *
   * @param accepted that of the highest ballot; null for none
   */
  protected Command valueToPropose(@Nullable Acceptance accepted) {
    return accepted == null ? new Command.NoOp() : accepted.value();
  }

  /**
   * Promises let a server lead, and acceptances choose a value, once those who gave them are a
   * quorum of the members that decide on the slot (Simple, section 2.2).
   */
  protected boolean decide(Tally tally) {
    return tally.isQuorum();
  }

  /**
   * A leader leaves no slot out. One in which nobody of a quorum accepted anything, before others
   * in which somebody did, is filled without effect, so that these can be executed (Simple, section
   * 3).
   *
   * @param slot the next after those that the leader proposed for
   * @param accepted by slot, what a quorum had accepted
   */
  protected long nextSlot(long slot, NavigableMap<Long, Acceptance> accepted) {
    return slot;
  }

  /**
   * A server asks whether a quorum would promise before it raises its ballot (as in Raft: Ongaro's
   * dissertation, section 9.6).
   */
  protected boolean asksFirst(MultiPaxosConfig config) {
    return config.preVote();
  }

  /** A promise counts for the ballot that it was given for (Simple, section 2.2). */
  protected boolean countsPromise(Ballot promised, Ballot current) {
    return promised.equals(current);
  }

  /** Who learns of a higher ballot leads, or stands, no more (Simple, section 2.5). */
  protected boolean givesWay(Ballot own, Ballot heard) {
    return heard.isAbove(own);
  }

  /**
   * A leader proposes no further ahead of what it knows to be chosen than it knows who decides
   * (Simple, section 3).
   *
   * @param window how many slots later a configuration governs than it was chosen
   */
  protected boolean isWithinWindow(long slot, long chosen, int window) {
    return slot <= chosen + window;
  }

  /**
   * A leader proposes no other members while there are some that do not govern yet: the next ones
   * build on them (Reconfiguring a State Machine, section 3).
   */
  protected boolean mayReconfigure(boolean underWay) {
    return !underWay;
  }

  /**
   * New members decide only once they know what was chosen, but for what may be under way: until
   * then, they are as good as failed (as in Raft: Ongaro's dissertation, section 4.2.1).
   */
  protected boolean mayJoin(boolean upToDate) {
    return upToDate;
  }

  /**
   * Members that were replaced may be switched off once a quorum of the new ones knows all that
   * they decided: nobody else can tell it (Reconfiguring a State Machine, section 3).
   */
  protected boolean mayRetire(boolean quorumKnows) {
    return quorumKnows;
  }

  /** Slots are learned in their order, none twice (Simple, section 3). */
  protected boolean isNext(long slot, long chosen) {
    return slot == chosen + 1;
  }

  /** An acceptance counts for the ballot that it was given under (Simple, section 2.2). */
  protected boolean counts(Ballot accepted, Ballot current) {
    return accepted.equals(current);
  }

  /**
   * A leader's word that a slot is chosen tells a server the value only if it accepted that of the
   * same ballot: there is one value for each ballot and slot.
   */
  protected boolean knowsValue(Ballot accepted, Ballot leaders) {
    return accepted.equals(leaders);
  }

  /**
   * A leader may answer reads once it executed every slot that a leader before it can have
   * acknowledged.
   *
   * @param lastRecovered the last slot that its phase 1 brought up
   */
  protected boolean knowsAcknowledged(long executed, long lastRecovered) {
    return executed >= lastRecovered;
  }

  /**
   * Before it answers a read, a leader hears from a quorum that it still leads (as in Raft:
   * Ongaro's dissertation, section 6.4).
   */
  protected boolean isStillLeader(boolean quorumConfirmed) {
    return quorumConfirmed;
  }

  /**
   * A server answers a read once it has executed what was chosen when the leader was asked (as in
   * Raft: Ongaro's dissertation, section 6.4).
   */
  protected boolean mayAnswerRead(long readSlot, long executed) {
    return readSlot <= executed;
  }

  /**
   * A leader that looks for its quorum stays only if it finds one (as in Raft: Ongaro's
   * dissertation, section 6.2).
   *
   * @param heardQuorum has a quorum answered since it last looked?
   */
  protected boolean mayStayLeader(boolean heardQuorum) {
    return heardQuorum;
  }
}
