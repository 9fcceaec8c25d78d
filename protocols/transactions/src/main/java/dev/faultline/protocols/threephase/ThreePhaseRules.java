package dev.faultline.protocols.threephase;

import dev.faultline.protocols.durable.WriteAheadLog;
import java.util.Collection;
import java.util.Set;

/**
 * The rules of three-phase commit, one method each. Their source is Bernstein, Hadzilacos and
 * Goodman 1987, chapter 7 (BHG), after Skeen 1981. A flawed variant overrides the one rule that it
 * breaks.
 */
public class ThreePhaseRules {
  /**
   * The coordinator starts phase 2 only if all participants voted yes (BHG, AC3).
   *
   * @param votes the participants that have voted yes so far
   */
  protected boolean mayPreCommit(Collection<?> participants, Set<?> votes) {
    return votes.containsAll(participants);
  }

  /**
   * A participant votes yes only once its prepare record is durable (BHG).
   *
   * @param vote sends the vote
   */
  protected void whenPrepared(WriteAheadLog<?> log, Runnable vote) {
    log.sync(vote);
  }

  /**
   * A participant acknowledges a pre-commit only once it is durable. After a total failure, the
   * logged pre-commits are the only trace of a decision that a client may have received.
   *
   * @param acknowledge sends the acknowledgement
   */
  protected void whenPreCommitted(WriteAheadLog<?> log, Runnable acknowledge) {
    log.sync(acknowledge);
  }

  /**
   * No server commits while a participant that is up could be uncertain (BHG, the non-blocking
   * property). Failed participants are exempt, but at least one must have pre-committed.
   *
   * @param committable the participants that have acknowledged the pre-commit
   * @param down the participants that have been down since they voted
   */
  protected boolean mayCommit(
      Collection<?> participants, Collection<?> committable, Collection<?> down) {
    return !committable.isEmpty()
        && participants.stream()
            .allMatch(each -> committable.contains(each) || down.contains(each));
  }

  /**
   * Returns what a participant does when its coordinator fails: it runs the termination protocol
   * with the others (BHG).
   */
  protected Orphan whenOrphaned(Progress progress) {
    return Orphan.TERMINATE;
  }

  public enum Orphan {
    /** Ask the others. */
    TERMINATE,
    /** Abort unilaterally. This is wrong, because others may have committed. */
    ABORT,
    /** Commit unilaterally. This is wrong, because others may have aborted. */
    COMMIT
  }

  /**
   * Returns how a new coordinator ends a transaction, by the termination rules TR1 to TR4 (BHG).
   *
   * @param states the states of the participants that have been up since they voted, or of all
   *     participants
   */
  protected End terminate(Collection<Progress> states) {
    if (states.contains(Progress.ABORTED)) {
      return End.ABORT;
    }
    if (states.contains(Progress.COMMITTED) || !states.contains(Progress.UNCERTAIN)) {
      return End.COMMIT;
    }
    return states.contains(Progress.COMMITTABLE) ? End.PRE_COMMIT : End.ABORT;
  }

  public enum End {
    /**
     * Abort, because a participant has aborted (TR1), or because all are uncertain and so none has
     * committed (TR3).
     */
    ABORT,
    /**
     * Commit, because a participant has committed (TR2), or because all have pre-committed (TR4).
     */
    COMMIT,
    /**
     * Run the pre-commit phase first, because some participants have pre-committed and others are
     * still uncertain (TR4).
     */
    PRE_COMMIT
  }
}
