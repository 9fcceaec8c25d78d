package dev.faultline.history;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * What the ledger of a run knows beyond its history.
 *
 * @param interrupted by operation id, the entries whose class does not follow from their outcome
 * @param totals what was counted as the run went; empty for a history without its run
 * @param closedLoops how many loops waited for one operation to end before the next fell due; 0 in
 *     an open loop
 * @param saturation the busiest server, if it limited the load
 */
@API(status = API.Status.STABLE)
public record LedgerContext(
    SortedMap<Long, LedgerEntry> interrupted,
    Optional<Tally.Breakdown> totals,
    int closedLoops,
    Optional<Saturation> saturation) {

  public LedgerContext {
    interrupted = Collections.unmodifiableSortedMap(new TreeMap<>(interrupted));
  }

  /** That of a run without faults in which every operation ended by itself. */
  public static LedgerContext none() {
    return new LedgerContext(new TreeMap<>(), Optional.empty(), 0, Optional.empty());
  }

  /** The entry of an operation of the run. */
  public LedgerEntry entryOf(Operation operation) {
    LedgerEntry entry = interrupted.get(operation.id());
    return entry == null ? LedgerEntry.of(operation) : entry;
  }

  /** The operations of a history that count as successes. */
  public List<Operation> successes(List<Operation> history) {
    return history.stream().filter(operation -> entryOf(operation).succeeded()).toList();
  }
}
