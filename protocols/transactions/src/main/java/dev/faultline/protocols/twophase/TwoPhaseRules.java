package dev.faultline.protocols.twophase;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.Collection;
import java.util.Set;

/**
 * The rules of two-phase commit, one method each, with their sources: Bernstein, Hadzilacos and
 * Goodman 1987, chapter 7 (BHG), and Mohan, Lindsay and Obermarck 1986 (R*). A flawed variant
 * overrides the one rule that it breaks.
 */
public class TwoPhaseRules {
  /**
   * The coordinator commits only if all participants voted for it (BHG, AC3).
   *
   * @param votes who has voted for it so far
   */
  protected boolean mayCommit(Collection<?> participants, Set<?> votes) {
    return votes.containsAll(participants);
  }

  /**
   * A decision to commit is on stable storage before anybody hears of it (BHG, R*).
   *
   * @param announce tells the participants and the client
   */
  protected void whenDecided(StableLog<?> log, Runnable announce) {
    log.sync(announce);
  }

  /**
   * A participant votes for a transaction once it can commit whatever happens to it (BHG, R*).
   *
   * @param vote leaves the participant
   */
  protected void whenPrepared(StableLog<?> log, Runnable vote) {
    log.sync(vote);
  }

  /**
   * A participant takes part in a transaction unless it is over: a request that was on its way for
   * long would open it again, and nobody would ever close it.
   *
   * @param oldest all before this one are over
   * @param over those from there on whose end the participant knows
   */
  protected boolean mayTakePart(Txid id, Txid oldest, Set<Txid> over) {
    return id.compareTo(oldest) >= 0 && !over.contains(id);
  }

  /**
   * What a participant does that voted for a transaction and hears nothing: it asks. With its vote
   * it gave away its right to abort (BHG).
   */
  protected Doubt whenInDoubt() {
    return Doubt.ASK;
  }

  /** What to do when in doubt. */
  public enum Doubt {
    /** The coordinator and the other participants may know. */
    ASK,
    /** Wrong: others may have committed. */
    ABORT,
    /** Wrong: the coordinator may have forgotten. */
    WAIT
  }

  /**
   * What the coordinator knows nothing of was aborted: it writes down commits and nothing else
   * (presumed abort, R*).
   */
  protected boolean outcomeOfUnknown() {
    return false;
  }
}
