package dev.faultline.family.programs.traffic;

import dev.faultline.values.NumberFormats;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What the server's answers have said about a transaction so far. */
final class Transaction {
  enum State {
    /** It has no BEGIN, so its statements commit by themselves. */
    IMPLICIT,
    OPEN,
    /** It awaits COMMIT PREPARED or ROLLBACK PREPARED, which any connection may send. */
    PREPARED,
    COMMITTED,
    ROLLED_BACK,
    /** Redis has executed none of its queued commands. */
    DISCARDED,
    /** It is the part of a transaction after a savepoint, to which the client has rolled back. */
    UNDONE
  }

  private final Transaction whole;
  private State state = State.IMPLICIT;
  private long since;
  private OptionalLong prepared = OptionalLong.empty();

  /** The request whose answer reports the commit. */
  private @Nullable Exchange commit;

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
    if (next == State.PREPARED) {
      prepared = OptionalLong.of(time);
    }
  }

  void commit(@Nullable Exchange request, long time) {
    enter(State.COMMITTED, time);
    commit = request;
  }

  /** Returns the request that committed it, if its client never got the answer. */
  Optional<Exchange> abandonedCommit() {
    return Optional.ofNullable(whole.commit)
        .filter(request -> state() == State.COMMITTED && request.isAbandoned());
  }

  State state() {
    return state == State.UNDONE ? state : whole.state;
  }

  boolean isUndone() {
    return state() == State.ROLLED_BACK || state() == State.UNDONE;
  }

  /** Returns what follows the result of one of its statements. */
  String clause() {
    String subject =
        "; its transaction "
            + (whole.prepared.isPresent()
                ? "is prepared at " + NumberFormats.moment(whole.prepared.getAsLong()) + ", and "
                : "");
    return switch (state()) {
      case IMPLICIT -> "";
      case OPEN -> "; no commit of its transaction is confirmed";
      case PREPARED -> subject + "no commit or rollback is confirmed";
      case COMMITTED -> subject + "commits at " + NumberFormats.moment(whole.since);
      case ROLLED_BACK -> subject + "is rolled back at " + NumberFormats.moment(whole.since);
      case DISCARDED -> subject + "is discarded at " + NumberFormats.moment(whole.since);
      case UNDONE -> "; it is rolled back to a savepoint at " + NumberFormats.moment(since);
    };
  }
}
