package dev.faultline.history;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data that the ledger needs, in addition to the history, to classify operations as succeeded,
 * timed out and so on.
 *
 * @param interrupted by operation id, the entries whose {@link OperationClass} does not follow from
 *     their outcome, as when the client crashed
 * @param totals the totals counted during the run; empty for a history without its run
 * @param closedLoops the number of senders that start an operation only after the previous one
 *     ended; 0 in an open loop
 * @param saturation the busiest server, if it limited the load
 */
public record LedgerContext(
    SortedMap<Long, LedgerEntry> interrupted,
    Optional<OperationSummary.Breakdown> totals,
    int closedLoops,
    Optional<Saturation> saturation) {

  public LedgerContext {
    interrupted = Collections.unmodifiableSortedMap(new TreeMap<>(interrupted));
  }

  /** Returns the context of a fault-free run in which no operation was interrupted. */
  public static LedgerContext none() {
    return new LedgerContext(new TreeMap<>(), Optional.empty(), 0, Optional.empty());
  }

  /** Returns how one of the run's operations is counted: as succeeded, timed out and so on. */
  public LedgerEntry entryOf(Operation operation) {
    LedgerEntry entry = interrupted.get(operation.id());
    return entry == null ? LedgerEntry.of(operation) : entry;
  }

  /** Returns the operations of a history that count as successes. */
  public List<Operation> successes(List<Operation> history) {
    return history.stream().filter(operation -> entryOf(operation).succeeded()).toList();
  }
}
