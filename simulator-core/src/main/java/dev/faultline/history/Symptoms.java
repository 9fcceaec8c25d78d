package dev.faultline.history;

import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * What the facts of a run tell of the harm that faults did. Each part is empty where the system
 * does not tell.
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
  /** Of a system that tells nothing. */
  public static final Symptoms NONE =
      new Symptoms(Optional.empty(), Optional.empty(), Optional.empty());

  /** Those of a run without unsettled writes and escalations. */
  public Symptoms(
      Optional<List<Suspicion>> suspicions,
      Optional<Counts> executedTwice,
      Optional<Counts> writesLost) {
    this(suspicions, executedTwice, writesLost, 0, 0);
  }

  /** A node took another for failed, at a moment in virtual nanoseconds. */
  public record Suspicion(long time, NodeId node, NodeId suspect) {}

  /**
   * How often something happened, by the start of its {@linkplain Slots slot}. Slots are also cut
   * where a fault begins or ends, and the last has the recovery too.
   */
  public record Counts(SortedMap<Long, Long> bySlot) {
    public Counts {
      bySlot = Collections.unmodifiableSortedMap(new TreeMap<>(bySlot));
    }

    /** In the whole run. */
    public long total() {
      return between(0, Long.MAX_VALUE);
    }

    /** In the slots that begin from one moment on and before another. */
    public long between(long from, long to) {
      return bySlot.subMap(from, to).values().stream().mapToLong(Long::longValue).sum();
    }
  }
}
