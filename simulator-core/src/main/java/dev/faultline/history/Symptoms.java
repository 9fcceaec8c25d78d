package dev.faultline.history;

import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The effects of faults that the facts of a run show. A component is empty if the system does not
 * report it.
 *
 * @param writesUnsettled acknowledged writes that had not reached their servers at the end
 * @param escalations how often a business transaction was set aside
 */
@API(status = API.Status.STABLE)
public record Symptoms(
    Optional<List<Suspicion>> suspicions,
    Optional<Counts> executedTwice,
    Optional<Counts> writesLost,
    long writesUnsettled,
    long escalations) {
  /** The symptoms of a system that reports none. */
  public static final Symptoms NONE =
      new Symptoms(Optional.empty(), Optional.empty(), Optional.empty());

  /** Creates symptoms without unsettled writes or escalations. */
  public Symptoms(
      Optional<List<Suspicion>> suspicions,
      Optional<Counts> executedTwice,
      Optional<Counts> writesLost) {
    this(suspicions, executedTwice, writesLost, 0, 0);
  }

  /** A node suspected another of having failed, at a time in virtual nanoseconds. */
  public record Suspicion(long time, NodeId node, NodeId suspect) {}

  /**
   * Event counts by the start of their {@linkplain Slots slot}. Slots are also split where a fault
   * begins or ends, and the last slot includes the recovery phase.
   */
  public record Counts(SortedMap<Long, Long> bySlot) {
    public Counts {
      bySlot = Collections.unmodifiableSortedMap(new TreeMap<>(bySlot));
    }

    /** Returns the count for the whole run. */
    public long total() {
      return between(0, Long.MAX_VALUE);
    }

    /** Returns the count in the slots that begin in {@code [from, to)}. */
    public long between(long from, long to) {
      return bySlot.subMap(from, to).values().stream().mapToLong(Long::longValue).sum();
    }
  }
}
