package dev.faultline.maelstrom.workload.set;

import static dev.faultline.check.LinearizabilityFindingBuilder.precedes;

import dev.faultline.history.Operation;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What clients saw of one element, by the definitions of Jepsen's checker {@code set-full}. The
 * last of several reads is the one that was invoked last.
 */
final class ElementHistory {
  enum State {
    /** The last read has the element. */
    STABLE,
    /** The last read lacks it, and began after it was known. */
    LOST,
    /** Neither is the case. */
    NEVER_READ
  }

  private final long element;
  private final Operation insertion;

  /** The first operation to complete that shows that the element exists. */
  private @Nullable Operation known;

  private @Nullable Operation lastPresent;
  private @Nullable Operation lastAbsent;

  ElementHistory(long element, Operation insertion) {
    this.element = element;
    this.insertion = insertion;
  }

  long element() {
    return element;
  }

  Operation insertion() {
    return insertion;
  }

  Optional<Operation> known() {
    return Optional.ofNullable(known);
  }

  /** Takes note of an acknowledged insertion of the element, or of a read that has it. */
  void confirm(Operation operation) {
    if (operation.completed() >= insertion.invoked()
        && (known == null || operation.completed() < known.completed())) {
      known = operation;
    }
  }

  void observe(CompletedRead read) {
    Operation operation = read.operation();
    if (operation.completed() < insertion.invoked()) {
      return;
    }
    if (read.elements().contains(element)) {
      confirm(operation);
      lastPresent = later(lastPresent, operation);
    } else {
      lastAbsent = later(lastAbsent, operation);
    }
  }

  private static Operation later(@Nullable Operation one, Operation other) {
    return one == null || one.id() < other.id() ? other : one;
  }

  /** Returns whether a read lacks the element although it began after the element was known. */
  boolean isMissingFrom(CompletedRead read) {
    return isKnownBefore(read.operation()) && !read.elements().contains(element);
  }

  private boolean isKnownBefore(Operation read) {
    return known != null && precedes(known, read);
  }

  State state() {
    if (lastPresent != null && (lastAbsent == null || lastAbsent.id() < lastPresent.id())) {
      return State.STABLE;
    }
    return lastAbsent != null && isKnownBefore(lastAbsent) ? State.LOST : State.NEVER_READ;
  }

  /**
   * Returns how long after it was known a stable element was last absent, or a lost one was last
   * present, in whole milliseconds.
   */
  long latencyMillis() {
    Operation last = state() == State.STABLE ? lastAbsent : lastPresent;
    long settled = last == null ? 0 : last.invoked() + 1;
    return Duration.ofNanos(Math.max(0, settled - Objects.requireNonNull(known).completed()))
        .toMillis();
  }
}
