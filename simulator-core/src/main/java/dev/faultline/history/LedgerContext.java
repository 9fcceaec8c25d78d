package dev.faultline.history;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What turns a history into ledger entries and outages, beyond the operations themselves.
 *
 * @param interrupted by operation id, the entries whose class does not follow from their outcome
 * @param faults when faults were injected and ended
 * @param firstActed when the first fault began that had an effect; {@link FaultTimes#NEVER} without
 *     one
 */
public record LedgerContext(
    SortedMap<Long, LedgerEntry> interrupted, FaultTimes faults, long firstActed) {

  public LedgerContext {
    interrupted = Collections.unmodifiableSortedMap(new TreeMap<>(interrupted));
  }

  /** That of a run without faults in which every operation ended by itself. */
  public static LedgerContext none() {
    return new LedgerContext(new TreeMap<>(), new FaultTimes(), FaultTimes.NEVER);
  }

  /** The entry of an operation of the run. */
  public LedgerEntry entryOf(Operation operation) {
    LedgerEntry entry =
        operation.outcome() instanceof Outcome.Ok<?> ? null : interrupted.get(operation.id());
    return entry == null ? LedgerEntry.of(operation) : entry;
  }
}
