package dev.faultline.protocols.raft;

import dev.faultline.protocols.durable.WriteAheadLog.Torn;
import dev.faultline.protocols.replicated.LeaseRules;
import dev.faultline.protocols.replicated.SessionRules;
import java.util.function.Consumer;

/**
 * The safety rules of Raft, one method each, with its section of the paper or the dissertation:
 * those of elections and of the log, which it inherits, and here those of disks, members and
 * clients. The parts of a server share one object. A flawed variant overrides the one rule that it
 * breaks.
 */
public class RaftRules extends LogRules {
  /**
   * Before a server answers or asks anyone anything, what it relies on is on stable storage (figure
   * 2, "Persistent state").
   *
   * @param action answers, asks or counts
   */
  protected void whenDurable(Storage storage, Runnable action) {
    storage.whenDurable(action);
  }

  /**
   * A candidate asks for votes once its own is on stable storage (figure 2, "Persistent state").
   *
   * @param action asks the others
   */
  protected void whenCandidacyDurable(Storage storage, Runnable action) {
    whenDurable(storage, action);
  }

  /**
   * A follower's answer says that the entries are on its stable storage (figure 2, "Persistent
   * state").
   *
   * @param answer tells the leader that the follower has them
   */
  protected void whenAppended(Storage storage, Runnable answer) {
    whenDurable(storage, answer);
  }

  /** A server comes back with the term and the vote that it had (figure 2). */
  protected TermAndVote recoverVote(TermAndVote stored) {
    return stored;
  }

  /**
   * Only the end of the write-ahead log may be cut off after a crash: what a sync had covered,
   * others rely on (figure 2; Alagappan et al., FAST 2018).
   *
   * @param whole the position where the undamaged records end
   * @param vouched the position up to which records are known to have been durable
   */
  protected boolean isTorn(long whole, long vouched) {
    return Torn.UNLESS_VOUCHED_FOR.isTorn(whole, vouched);
  }

  /**
   * A snapshot is written whole, with the index that it stands for (section 7).
   *
   * @param older what the log goes on from until now
   * @param write writes a snapshot, in one piece
   */
  protected void writeSnapshot(Snapshot older, Snapshot newer, Consumer<Snapshot> write) {
    write.accept(newer);
  }

  /**
   * A server goes by a configuration from the moment that it is in its log, committed or not
   * (dissertation, section 4.1).
   */
  protected boolean isInForce(boolean committed) {
    return true;
  }

  /**
   * While the members change jointly, the old and the new ones decide, each by a majority of their
   * own (section 6).
   *
   * @return how many majorities are needed, the new members' first
   */
  protected int electorates(boolean joint) {
    return joint ? 2 : 1;
  }

  /**
   * A leader starts no change of the members before the last one is committed (dissertation,
   * section 4.1), nor before it has committed an entry of its own term: an earlier leader may still
   * have a change under way that this one does not know of (Ongaro, "Bug in single-server
   * membership changes", raft-dev 2015).
   */
  protected boolean mayChangeMembers(boolean lastCommitted, boolean ownTermCommitted) {
    return lastCommitted && ownTermCommitted;
  }

  /**
   * More than one server at a time comes or goes by joint consensus only (section 6; dissertation,
   * section 4.3).
   */
  protected boolean changesJointly() {
    return true;
  }

  /** A learner gets its vote once it has caught up (dissertation, section 4.2.1). */
  protected boolean mayLetVote(boolean caughtUp) {
    return caughtUp;
  }

  /** A leader that removes itself no longer counts itself (dissertation, section 4.2.2). */
  protected boolean countsItself(boolean votes) {
    return votes;
  }

  /**
   * A leader steps down once it is committed that it has no vote any more (dissertation, section
   * 4.2.2).
   */
  protected boolean leavesOffice(boolean votes) {
    return !votes;
  }

  /** A snapshot takes the place of the whole log, of the members in it too (section 7). */
  protected boolean replacesMembers() {
    return true;
  }

  /** A leader knows what is committed once it committed an entry itself (dissertation, 6.4). */
  protected boolean knowsCommitted(long termAtCommitIndex, long currentTerm) {
    return termAtCommitIndex == currentTerm;
  }

  /**
   * A leader tells a follower how far it has to be to answer reads once it knows that itself
   * (dissertation, 6.4).
   */
  protected boolean mayTellIndex(long termAtCommitIndex, long currentTerm) {
    return termAtCommitIndex == currentTerm;
  }

  /** Before it answers a read, a leader hears from a majority that it still leads (diss. 6.4). */
  protected boolean isStillLeader(int confirmations, int servers) {
    return confirmations >= majority(servers);
  }

  /**
   * A server answers a read once it has applied what was committed when the leader was asked
   * (dissertation, section 6.4).
   */
  protected boolean mayAnswerRead(long readIndex, long lastApplied) {
    return readIndex <= lastApplied;
  }

  /** How long a leader may answer reads on its own (dissertation, section 6.4.1). */
  protected LeaseRules leases() {
    return new LeaseRules();
  }

  /** How the state machine tells repeated commands from new ones (dissertation, 6.3). */
  protected SessionRules sessions() {
    return new SessionRules();
  }
}
