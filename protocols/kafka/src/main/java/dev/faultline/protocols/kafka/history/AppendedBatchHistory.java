package dev.faultline.protocols.kafka.history;

import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Every batch that any leader of a partition appended. Each epoch branches off an earlier one. */
public final class AppendedBatchHistory {
  private final List<List<LogEntry>> epochs = new ArrayList<>();

  /** Adds a batch, unless its epoch already has another at that offset; returns whether it did. */
  public boolean add(LogEntry entry) {
    while (epochs.size() <= entry.leaderEpoch()) {
      epochs.add(new ArrayList<>());
    }
    List<LogEntry> branch = epochs.get(entry.leaderEpoch());
    boolean fits =
        branch.isEmpty()
            ? entry.previousEpoch() < entry.leaderEpoch()
            : branch.getLast().end().equals(entry.start());
    return fits && branch.add(entry);
  }

  /** Returns whether the log that ends at {@code log} begins with {@code prefix}. */
  public boolean contains(LogPosition log, LogPosition prefix) {
    return commonPrefix(log, prefix).offset() == prefix.offset();
  }

  public LogPosition commonPrefix(LogPosition one, LogPosition other) {
    LogPosition left = one;
    LogPosition right = other;
    while (left.epoch() != right.epoch()) {
      if (left.epoch() > right.epoch()) {
        left = parent(left);
      } else {
        right = parent(right);
      }
    }
    return left.offset() <= right.offset() ? left : right;
  }

  private LogPosition parent(LogPosition position) {
    List<LogEntry> branch = epochs.get(position.epoch());
    return branch.isEmpty() ? LogPosition.START : branch.getFirst().start();
  }

  /** Returns the batch that has the last record before a position. */
  public LogEntry entryBefore(LogPosition position) {
    List<LogEntry> branch = epochs.get(position.epoch());
    return branch.get(LogEntry.indexOf(branch, position.offset() - 1));
  }

  /** Returns the batch with the records from an offset up to a position; null unless added. */
  public @Nullable LogEntry entryWith(long from, LogPosition end) {
    List<LogEntry> branch = end.epoch() < epochs.size() ? epochs.get(end.epoch()) : List.of();
    int index = LogEntry.indexOf(branch, end.offset() - 1);
    return index < branch.size() && branch.get(index).baseOffset() <= from
        ? branch.get(index)
        : null;
  }

  /** Visits the batches of a log from an offset on, in order. */
  public void forEach(long from, LogPosition log, Consumer<LogEntry> action) {
    if (from >= log.offset()) {
      return;
    }
    forEach(from, parent(log), action);
    List<LogEntry> branch = epochs.get(log.epoch());
    for (int i = LogEntry.indexOf(branch, from);
        i < branch.size() && branch.get(i).endOffset() <= log.offset();
        i++) {
      action.accept(branch.get(i));
    }
  }
}
