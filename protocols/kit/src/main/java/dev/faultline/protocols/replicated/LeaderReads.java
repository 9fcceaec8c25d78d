package dev.faultline.protocols.replicated;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads at a leader, which need no place in the log: Ongaro's dissertation, sections 6.4 and 6.4.1.
 * A read is answered from the state that was decided when it arrived, or from a later one, once it
 * is sure that no newer leader had taken over by then: a quorum has confirmed it since, or the
 * lease says so. Reads that arrive during a round wait for the next one together.
 *
 * @param <R> who wants to know
 */
public abstract class LeaderReads<R> {
  private final Leadership leadership;
  private final List<R> waiting = new ArrayList<>();
  private final List<R> inRound = new ArrayList<>();
  private long round;

  /** How a leader makes sure that it still leads. */
  public interface Leadership extends Lease.Confirmation {
    /** Has a quorum promised to help nobody else to lead yet? Never without leases. */
    boolean holdsLease();

    /**
     * Makes everybody confirm that this server still leads.
     *
     * @return the round to wait for with {@link #isConfirmed}
     */
    long startRound();
  }

  protected LeaderReads(Leadership leadership) {
    this.leadership = leadership;
  }

  /** Does the leader know enough for any read? Until then it does not use its lease either. */
  protected boolean isReady() {
    return true;
  }

  /** Does it know enough for this one? */
  protected boolean isReady(R read) {
    return true;
  }

  /**
   * The leader is about to answer reads.
   *
   * @param alone is that without a lease, and without an answer from anyone?
   */
  protected abstract void begin(boolean alone);

  /** Answers from the state as it is now. */
  protected abstract void answer(R read);

  /** The server leads no more. */
  protected abstract void refuse(R read);

  public final void add(R read) {
    waiting.add(read);
    proceed();
  }

  /** Answers what is sure and starts the next round; call it after any news. */
  public final void proceed() {
    answerConfirmed();
    if (waiting.isEmpty() || !isReady()) {
      return;
    }
    if (leadership.holdsLease()) {
      if (takeReady()) {
        begin(false);
        answerAll();
      }
    } else if (inRound.isEmpty() && takeReady()) {
      round = leadership.startRound();
      begin(leadership.isConfirmed(round));
      answerConfirmed();
    }
  }

  /** Are there any to be answered next? */
  private boolean takeReady() {
    waiting.removeIf(read -> isReady(read) && inRound.add(read));
    return !inRound.isEmpty();
  }

  private void answerConfirmed() {
    if (!inRound.isEmpty() && leadership.isConfirmed(round)) {
      answerAll();
    }
  }

  private void answerAll() {
    inRound.forEach(this::answer);
    inRound.clear();
  }

  /** The server leads no more: nobody is answered. */
  public final void giveUp() {
    inRound.forEach(this::refuse);
    waiting.forEach(this::refuse);
    inRound.clear();
    waiting.clear();
  }
}
