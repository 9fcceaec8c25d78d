package dev.faultline.family.programs.traffic;

import dev.faultline.values.NumberFormats;

/** What the server's answers have said about a transaction so far. */
final class Transaction {
  enum State {
    /** It has no BEGIN, so its statements commit by themselves. */
    IMPLICIT,
    OPEN,
    COMMITTED,
    ROLLED_BACK
  }

  private State state = State.IMPLICIT;
  private long since;

  void enter(State next, long time) {
    state = next;
    since = time;
  }

  State state() {
    return state;
  }

  /** Returns what follows the result of one of its statements. */
  String clause() {
    return switch (state) {
      case IMPLICIT -> "";
      case OPEN -> "; no commit of its transaction is confirmed";
      case COMMITTED -> "; its transaction commits at " + NumberFormats.moment(since);
      case ROLLED_BACK -> "; its transaction is rolled back at " + NumberFormats.moment(since);
    };
  }
}
