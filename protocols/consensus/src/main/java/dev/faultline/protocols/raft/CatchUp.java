package dev.faultline.protocols.raft;

/**
 * How a learner gets what it missed: in rounds, each of which ends with what the log held when the
 * round began (dissertation, section 4.2.1). A round shorter than an election timeout says that the
 * system would not have to wait for it long.
 */
final class CatchUp {
  private static final int MOST_ROUNDS = 10;

  private final long shortEnough;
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
   * @param shortEnough length of a round that suffices, in nanoseconds
   * @param now nanoseconds
   */
  CatchUp(long shortEnough, long lastIndex, long now) {
    this.shortEnough = shortEnough;
    begin(lastIndex, now);
  }

  private void begin(long lastIndex, long now) {
    round++;
    target = lastIndex;
    startedAt = now;
  }

  /** The learner holds the log up to an index; says how it stands with it now. */
  State reached(long matchIndex, long lastIndex, long now) {
    if (state == State.BEHIND && matchIndex >= target) {
      if (now - startedAt < shortEnough) {
        state = State.CAUGHT_UP;
      } else if (round == MOST_ROUNDS) {
        state = State.TOO_SLOW;
      } else {
        begin(lastIndex, now);
      }
    }
    return state;
  }
}
