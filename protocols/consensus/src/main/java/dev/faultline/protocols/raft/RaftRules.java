package dev.faultline.protocols.raft;

import dev.faultline.protocols.durable.WriteAheadLog.Torn;
import dev.faultline.protocols.replicated.LeaseRules;
import dev.faultline.protocols.replicated.SessionRules;
import java.util.function.Consumer;

/**
 * The rules of Raft, one method for each, with its section of the paper or the dissertation. This
 * class has the rules for storage, membership and clients, and inherits those for elections and the
 * log. A flaw (an injected bug) is a subclass that overrides the rule that it breaks. All
 * components of a server share one instance.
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
   * A candidate requests votes once its term and own vote are on stable storage (figure 2,
   * "Persistent state").
   */
  protected void whenCandidacyDurable(Storage storage, Runnable action) {
    whenDurable(storage, action);
  }

  /**
   * A follower acknowledges entries once they are on its stable storage (figure 2, "Persistent
   * state").
   */
  protected void whenAppended(Storage storage, Runnable answer) {
    whenDurable(storage, answer);
  }

  /** A server recovers its term and vote after a restart (figure 2). */
  protected TermAndVote recoverVote(TermAndVote stored) {
    return stored;
  }

  /**
   * Returns whether damage in the write-ahead log is a torn write, which recovery may truncate.
   * Only the unsynced tail qualifies, because other servers rely on synced records (figure 2;
   * Alagappan et al., FAST 2018).
   *
   * @param whole the position where the undamaged records end
   * @param vouched the position up to which records are known to have been synced
   */
  protected boolean isTorn(long whole, long vouched) {
    return Torn.UNLESS_VOUCHED_FOR.isTorn(whole, vouched);
  }

  /** A snapshot's state and its last index are written in one atomic step (section 7). */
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
   * Returns how many voter sets must each give a majority: two during joint consensus, first the
   * new and then the old voters, and otherwise one (section 6).
   */
  protected int electorates(boolean joint) {
    return joint ? 2 : 1;
  }

  /**
   * A leader starts a membership change only after the previous one is committed (dissertation,
   * section 4.1), and after it has committed an entry of its own term. Until then, an earlier
   * leader may have a change in progress that this leader does not know of (Ongaro, "Bug in
   * single-server membership changes", raft-dev 2015).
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
   * A leader counts itself toward a majority only while it is a voter, so not while it removes
   * itself (dissertation, section 4.2.2).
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
   * A leader's commit index is up to date once it has committed an entry of its own term
   * (dissertation, 6.4).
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
   * A follower serves a read once it has applied the read index, which is the leader's commit index
   * at the time of the request (dissertation, section 6.4).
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
