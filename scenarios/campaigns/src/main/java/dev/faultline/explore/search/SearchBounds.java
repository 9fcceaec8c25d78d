package dev.faultline.explore.search;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedMap;

/**
 * What may happen on a path of the search.
 *
 * @param timeouts the firings of timers that {@code timers} does not name
 * @param isFifo whether each link keeps the order of its messages
 * @param skipsIdleSteps whether it leaves out steps that change nothing, which loses no state of a
 *     node
 */
public record SearchBounds(
    int timeouts,
    SortedMap<String, Integer> timers,
    int crashes,
    List<NodeId> mayCrash,
    int duplicates,
    int losses,
    int pauses,
    List<NodeId> slowDisks,
    boolean enumeratesChoices,
    boolean checksDeadlock,
    boolean isFifo,
    boolean skipsIdleSteps) {
  /** Returns whether it allows no timeout and no fault. */
  public boolean isZero() {
    return timeouts + crashes + duplicates + losses + pauses == 0
        && timers.values().stream().allMatch(firings -> firings == 0);
  }
}
