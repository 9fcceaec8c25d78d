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
   * The coordinator goes on to phase 2 only if all participants voted for the transaction (BHG,
   * AC3).
   *
   * @param votes who has voted for it so far
   */
  protected boolean mayPreCommit(Collection<?> participants, Set<?> votes) {
    return votes.containsAll(participants);
  }

  /**
   * A participant votes for a transaction once it can commit whatever happens to it (BHG).
   *
   * @param vote leaves the participant
   */
  protected void whenPrepared(WriteAheadLog<?> log, Runnable vote) {
    log.sync(vote);
  }

  /**
   * A participant acknowledges a pre-commit once it will not forget it. When all participants have
   * been down at once, and the coordinator too, the pre-commits on their disks are all that is left
   * of a decision that a client may have heard.
   *
   * @param acknowledge leaves the participant
   */
  protected void whenPreCommitted(WriteAheadLog<?> log, Runnable acknowledge) {
    log.sync(acknowledge);
  }

  /**
   * Nobody commits while a participant that is up could be uncertain (BHG, the non-blocking
   * property). Those that are down are left out; somebody has to remember all the same.
   *
   * @param committable who has acknowledged the pre-commit
   * @param down who was down since it voted
   */
  protected boolean mayCommit(
      Collection<?> participants, Collection<?> committable, Collection<?> down) {
    return !committable.isEmpty()
        && participants.stream()
            .allMatch(each -> committable.contains(each) || down.contains(each));
  }

  /**
   * What a participant does whose coordinator died: with the others, it finds out what the decision
   * is or has to be (BHG, the termination protocol).
   */
  protected Orphan whenOrphaned(Progress progress) {
    return Orphan.TERMINATE;
  }

  /** What to do without a coordinator. */
  public enum Orphan {
    /** Ask the others. */
    TERMINATE,
    /** Wrong: others may have committed. */
    ABORT,
    /** Wrong: others may have aborted. */
    COMMIT
  }

  /**
   * The termination rules TR1 to TR4 (BHG).
   *
   * @param states of all participants that have been up since they voted, or of all there are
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

  /** How a new coordinator ends a transaction. */
  public enum End {
    /** TR1, and TR3: all are uncertain, so nobody has committed. */
    ABORT,
    /** TR2; and TR4 when nobody is uncertain. */
    COMMIT,
    /** TR4: some are uncertain still, and have to pre-commit before anybody commits. */
    PRE_COMMIT
  }
}
