package dev.faultline.program.wire;

import dev.faultline.history.Outcome;
import dev.faultline.program.HistoryEntry;
import java.util.List;

/**
 * The only operation of the node that runs the final check. Its result is a {@link
 * FinalCheckResult}.
 *
 * @param withinNanos the time for which a check that fails is repeated
 */
public record FinalCheckRequest(List<Entry> entries, long withinNanos) {

  /** A {@link HistoryEntry} as a record, which can be encoded. */
  public record Entry(
      String client,
      Object operation,
      Outcome<Object> outcome,
      long invokedNanos,
      long completedNanos) {}

  public List<HistoryEntry<Object, Object>> history() {
    return entries.stream()
        .map(entry ->
            new HistoryEntry<>(
                entry.client(),
                entry.operation(),
                entry.outcome(),
                entry.invokedNanos(),
                entry.completedNanos()))
        .toList();
  }
}
