package dev.faultline.protocols.replicated;

import java.util.ArrayList;
import java.util.List;

/**
 * Leader reads that bypass the log (Ongaro's dissertation, sections 6.4 and 6.4.1). A read is
 * served from a state at least as new as its arrival, once a quorum or a lease has confirmed that
 * no newer leader existed then. Reads that arrive during a confirmation round are batched into the
 * next one.
 *
 * @param <R> read requests
 */
public abstract class LeaderReads<R> {
  private final Leadership leadership;
  private final List<R> waiting = new ArrayList<>();
  private final List<R> inRound = new ArrayList<>();
  private long round;

  /** How many of the first waiting reads were not ready when they were last examined. */
  private int blocked;

  public interface Leadership extends Lease.Confirmation {
    /** Returns whether the leader holds a valid lease; always false if leases are disabled. */
    boolean holdsLease();

    /**
     * Starts a round of heartbeats that confirms the leadership.
     *
     * @return the round to wait for with {@link #isConfirmed}
     */
    long startRound();
  }

  protected LeaderReads(Leadership leadership) {
    this.leadership = leadership;
  }

  /**
   * Returns whether the leader's state is current enough to serve reads at all. Lease reads need
   * this too.
   */
  protected boolean isReady() {
    return true;
  }

  /** Returns whether the leader is up to date enough to serve this read. */
  protected boolean isReady(R read) {
    return true;
  }

  /**
   * Returns whether {@link #isReady(Object)} may answer differently than when this method was last
   * called. If not, waiting reads are not examined again, which would take quadratic time on a
   * stalled leader.
   */
  protected boolean readinessMayHaveChanged() {
    return true;
  }

  /**
   * Called before the leader serves a batch of reads.
   *
   * @param alone true if it has no lease and no other server has confirmed its leadership
   */
  protected abstract void begin(boolean alone);

  protected abstract void answer(R read);

  /** Rejects a read because the server is no longer the leader. */
  protected abstract void refuse(R read);

  public final void add(R read) {
    waiting.add(read);
    proceed();
  }

  /** Serves confirmed reads and starts the next round. Call it after every state change. */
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

  /**
   * Moves the ready reads into the current confirmation round; returns whether that round has any
   * reads.
   */
  private boolean takeReady() {
    int first = readinessMayHaveChanged() ? 0 : blocked;
    waiting.subList(first, waiting.size()).removeIf(read -> isReady(read) && inRound.add(read));
    blocked = waiting.size();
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

  /** Rejects all pending reads when the server steps down. */
  public final void giveUp() {
    inRound.forEach(this::refuse);
    waiting.forEach(this::refuse);
    inRound.clear();
    waiting.clear();
    blocked = 0;
  }
}
