package dev.faultline.protocols.raft;

/**
 * Tracks how a learner catches up, in rounds that each replicate what the log held when the round
 * began (dissertation, section 4.2.1). The learner has caught up once a round takes less than an
 * election timeout.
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
   * @param maxRoundNanos the round duration below which the learner has caught up, in nanoseconds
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
