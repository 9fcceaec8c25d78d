package dev.faultline.history;

import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fault observations that nodes reported during a run: suspected failures, duplicate executions
 * and lost writes. Each of these is empty if the system does not report it.
 *
 * @param writesUnsettled acknowledged writes that had not reached their servers at the end
 * @param escalations how often a business transaction was set aside for an operator
 */
public record FaultObservations(
    Optional<List<Suspicion>> suspicions,
    Optional<Counts> executedTwice,
    Optional<Counts> writesLost,
    long writesUnsettled,
    long escalations) {
  /** The symptoms of a system that reports none. */
  public static final FaultObservations NONE =
      new FaultObservations(Optional.empty(), Optional.empty(), Optional.empty(), 0, 0);

  /** A node suspected another of having failed, at a time in virtual nanoseconds. */
  public record Suspicion(long time, NodeId node, NodeId suspect) {}

  /**
   * How often a symptom, such as a lost write, occurred in each time slot, keyed by the slot's
   * start time. Slots are also split where a fault begins or ends, and the last slot includes the
   * recovery phase.
   */
  public record Counts(SortedMap<Long, Long> bySlot) {
    public Counts {
      bySlot = Collections.unmodifiableSortedMap(new TreeMap<>(bySlot));
    }

    /** Returns how often the symptom, such as a lost write, occurred in the whole run. */
    public long total() {
      return between(0, Long.MAX_VALUE);
    }

    /**
     * Returns how often the symptom occurred in the time slots that begin in {@code [from, to)}.
     */
    public long between(long from, long to) {
      return bySlot.subMap(from, to).values().stream().mapToLong(Long::longValue).sum();
    }
  }
}
