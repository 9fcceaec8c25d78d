package dev.faultline.network;

import java.util.HashMap;
import java.util.Map;

/** Follows the duplicated messages to containers until all their copies have arrived. */
final class DuplicateTracker {
  private static final int NOT_HANDLED = -1;

  /** By the number of the message; never iterated. */
  private final Map<Long, Copies> inFlight = new HashMap<>();

  private static final class Copies {
    private int left = 1;

    /** The incarnation of the receiver that has handled the latest copy. */
    private int handledBy = NOT_HANDLED;
  }

  /** Notes that one more copy of a message is in flight. */
  void copied(long message) {
    inFlight.computeIfAbsent(message, first -> new Copies()).left++;
  }

  /** Notes that a copy is handled, and returns whether that incarnation has handled another. */
  boolean handled(long message, int incarnation) {
    Copies copies = inFlight.get(message);
    if (copies == null) {
      return false;
    }
    boolean isDuplicate = copies.handledBy == incarnation;
    copies.handledBy = incarnation;
    ended(message);
    return isDuplicate;
  }

  /** Notes that a copy is no longer in flight. */
  void ended(long message) {
    if (!inFlight.isEmpty()) {
      inFlight.computeIfPresent(message, (number, copies) -> --copies.left == 0 ? null : copies);
    }
  }
}
