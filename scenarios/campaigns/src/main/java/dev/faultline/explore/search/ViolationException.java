package dev.faultline.explore.search;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ends a search at a violation. */
final class ViolationException extends RuntimeException {
  private final String check;
  private transient @Nullable Move move;

  ViolationException(String check) {
    super(check, null, false, false);
    this.check = check;
  }

  String check() {
    return check;
  }

  ViolationException causedBy(Move cause) {
    move = cause;
    return this;
  }

  /**
   * Returns the last move; empty if the state itself is at fault, because nothing can happen in it.
   */
  Optional<Move> move() {
    return Optional.ofNullable(move);
  }
}
