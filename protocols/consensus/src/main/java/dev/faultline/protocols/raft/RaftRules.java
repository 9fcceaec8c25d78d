package dev.faultline.protocols.raft;

import dev.faultline.protocols.durable.WriteAheadLog.Torn;
import dev.faultline.protocols.replicated.LeaseRules;
import dev.faultline.protocols.replicated.SessionRules;
import java.util.function.Consumer;

/**
 * The safety rules of Raft: each method is one rule and cites its section of the paper or the
 * dissertation. This class adds the rules for storage, membership and clients to the inherited
 * ones. All parts of a server share one instance. A flaw is a subclass that overrides the one rule
 * that it breaks.
 */
public class RaftRules extends LogRules {
  /**
   * A server persists the state that a message relies on before it sends the message (figure 2,
   * "Persistent state").
   *
   * @param action sends the message, or counts the server's own response
   */
  protected void whenDurable(Storage storage, Runnable action) {
    storage.whenDurable(action);
  }

  /**
   * A candidate asks for votes once its own is on stable storage (figure 2, "Persistent state").
   *
   * @param action sends the vote requests
   */
  protected void whenCandidacyDurable(Storage storage, Runnable action) {
    whenDurable(storage, action);
  }

  /**
   * Sends a follower's acknowledgement once the appended entries are on its stable storage (figure
   * 2, "Persistent state").
   *
   * @param answer sends the acknowledgement
   */
  protected void whenAppended(Storage storage, Runnable answer) {
    whenDurable(storage, answer);
  }

  /** A server recovers its term and vote after a restart (figure 2). */
  protected TermAndVote recoverVote(TermAndVote stored) {
    return stored;
  }

  /**
   * Recovery may truncate only the unsynced tail of the write-ahead log, because other servers rely
   * on synced records (figure 2; Alagappan et al., FAST 2018).
   *
   * @param whole the position where the undamaged records end
   * @param vouched the position up to which records are known to have been durable
   */
  protected boolean isTorn(long whole, long vouched) {
    return Torn.UNLESS_VOUCHED_FOR.isTorn(whole, vouched);
  }

  /**
   * A snapshot is written atomically, together with its last index (section 7).
   *
   * @param older the previous snapshot
   * @param write writes a snapshot atomically
   */
  protected void writeSnapshot(Snapshot older, Snapshot newer, Consumer<Snapshot> write) {
    write.accept(newer);
  }

  /**
   * A server uses a configuration from the moment that it is in its log, committed or not
   * (dissertation, section 4.1).
   */
  protected boolean isInForce(boolean committed) {
    return true;
  }

  /**
   * Returns how many voter sets must each give a majority: two during joint consensus, for the new
   * and the old voters, and otherwise one (section 6).
   *
   * @return the number of voter sets; the first is that of the new voters
   */
  protected int electorates(boolean joint) {
    return joint ? 2 : 1;
  }

  /**
   * A leader starts no membership change before the last one is committed (dissertation, section
   * 4.1), nor before it has committed an entry of its own term: an earlier leader may still have a
   * change in progress that this one does not know of (Ongaro, "Bug in single-server membership
   * changes", raft-dev 2015).
   */
  protected boolean mayChangeMembers(boolean lastCommitted, boolean ownTermCommitted) {
    return lastCommitted && ownTermCommitted;
  }

  /**
   * Changing more than one voter at a time requires joint consensus (section 6; dissertation,
   * section 4.3).
   */
  protected boolean changesJointly() {
    return true;
  }

  /** A learner is promoted to voter once it has caught up (dissertation, section 4.2.1). */
  protected boolean mayLetVote(boolean caughtUp) {
    return caughtUp;
  }

  /**
   * Returns whether a leader counts itself toward a majority. It does not while it is removing
   * itself from the voters (dissertation, section 4.2.2).
   */
  protected boolean countsItself(boolean votes) {
    return votes;
  }

  /** A leader steps down once its removal is committed (dissertation, section 4.2.2). */
  protected boolean leavesOffice(boolean votes) {
    return !votes;
  }

  /** An installed snapshot replaces the whole log, including its configurations (section 7). */
  protected boolean replacesMembers() {
    return true;
  }

  /**
   * Returns whether a leader's commit index is up to date, which it is once the leader has
   * committed an entry of its own term (dissertation, 6.4).
   */
  protected boolean knowsCommitted(long termAtCommitIndex, long currentTerm) {
    return termAtCommitIndex == currentTerm;
  }

  /**
   * A leader gives a follower a read index only once it has committed an entry of its own term
   * (dissertation, 6.4).
   */
  protected boolean mayTellIndex(long termAtCommitIndex, long currentTerm) {
    return termAtCommitIndex == currentTerm;
  }

  /** Before it serves a read, a leader confirms leadership with a majority (dissertation, 6.4). */
  protected boolean isStillLeader(int confirmations, int servers) {
    return confirmations >= majority(servers);
  }

  /**
   * Returns whether a server may answer a read. It must have applied the log up to the read index,
   * which covers all that was committed when it asked the leader (dissertation, section 6.4).
   */
  protected boolean mayAnswerRead(long readIndex, long lastApplied) {
    return readIndex <= lastApplied;
  }

  /** Returns the rules for leader leases (dissertation, section 6.4.1). */
  protected LeaseRules leases() {
    return new LeaseRules();
  }

  /** Returns the rules by which client sessions deduplicate commands (dissertation, 6.3). */
  protected SessionRules sessions() {
    return new SessionRules();
  }
}
