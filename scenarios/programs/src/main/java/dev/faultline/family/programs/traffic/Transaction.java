package dev.faultline.family.programs.traffic;

import dev.faultline.values.NumberFormats;

/** What the server's answers have said about a transaction so far. */
final class Transaction {
  enum State {
    /** It has no BEGIN, so its statements commit by themselves. */
    IMPLICIT,
    OPEN,
    COMMITTED,
    ROLLED_BACK,
    /** It is the part of a transaction after a savepoint, to which the client has rolled back. */
    UNDONE
  }

  private final Transaction whole;
  private State state = State.IMPLICIT;
  private long since;

  Transaction() {
    this.whole = this;
  }

  private Transaction(Transaction whole) {
    this.whole = whole;
  }

  /** Returns a new part, which ends as the whole does unless it is undone. */
  Transaction part() {
    return new Transaction(this);
  }

  void enter(State next, long time) {
    state = next;
    since = time;
  }

  State state() {
    return state == State.UNDONE ? state : whole.state;
  }

  boolean isUndone() {
    return state() == State.ROLLED_BACK || state() == State.UNDONE;
  }

  /** Returns what follows the result of one of its statements. */
  String clause() {
    return switch (state()) {
      case IMPLICIT -> "";
      case OPEN -> "; no commit of its transaction is confirmed";
      case COMMITTED -> "; its transaction commits at " + NumberFormats.moment(whole.since);
      case ROLLED_BACK ->
          "; its transaction is rolled back at " + NumberFormats.moment(whole.since);
      case UNDONE -> "; it is rolled back to a savepoint at " + NumberFormats.moment(since);
    };
  }
}
