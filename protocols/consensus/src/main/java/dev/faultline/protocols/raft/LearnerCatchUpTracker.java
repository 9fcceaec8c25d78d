package dev.faultline.protocols.raft;

/**
 * Decides when a learner has caught up (dissertation, section 4.2.1). Each round replicates the
 * entries that the leader had when the round began; the learner has caught up once a round takes
 * less than an election timeout.
 */
final class LearnerCatchUpTracker {
  private static final int MAX_ROUNDS = 10;

  private final long maxRoundNanos;
  private int round;
  private long target;
  private long startedAt;
  private State state = State.BEHIND;

  enum State {
    BEHIND,
    CAUGHT_UP,
    TOO_SLOW
  }

  /**
   * @param maxRoundNanos a shorter round means that the learner has caught up
   * @param now the current time in nanoseconds
   */
  LearnerCatchUpTracker(long maxRoundNanos, long lastIndex, long now) {
    this.maxRoundNanos = maxRoundNanos;
    begin(lastIndex, now);
  }

  private void begin(long lastIndex, long now) {
    round++;
    target = lastIndex;
    startedAt = now;
  }

  /** Records the learner's match index and returns its catch-up state. */
  State reached(long matchIndex, long lastIndex, long now) {
    if (state == State.BEHIND && matchIndex >= target) {
      if (now - startedAt < maxRoundNanos) {
        state = State.CAUGHT_UP;
      } else if (round == MAX_ROUNDS) {
        state = State.TOO_SLOW;
      } else {
        begin(lastIndex, now);
      }
    }
    return state;
  }
}
