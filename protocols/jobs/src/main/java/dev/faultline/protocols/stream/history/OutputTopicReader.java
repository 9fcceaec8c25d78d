package dev.faultline.protocols.stream.history;

import dev.faultline.protocols.kafka.history.OpenTransactions;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.stream.connector.WindowResult;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Reads a partition of the output topic as a consumer would that has no delay and never fails. */
final class OutputTopicReader {
  private final boolean readsCommitted;
  private final TopicHistory.Listener listener;
  private final OpenTransactions open = new OpenTransactions();

  /** Committed batches beyond the last stable offset. */
  private final PriorityQueue<LogEntry> withheld =
      new PriorityQueue<>(Comparator.comparingLong(LogEntry::baseOffset));

  OutputTopicReader(boolean readsCommitted, TopicHistory.Listener listener) {
    this.readsCommitted = readsCommitted;
    this.listener = listener;
  }

  void read(LogEntry entry) {
    List<LogEntry> decided = open.add(entry);
    if (!OpenTransactions.isAbortMarker(entry)) {
      decided.forEach(each -> forEachResult(each, listener::resultCommitted));
      if (readsCommitted) {
        withheld.addAll(decided);
      }
    }
    if (!readsCommitted) {
      forEachResult(entry, listener::resultRead);
    }
    while (!withheld.isEmpty() && withheld.element().baseOffset() < open.firstOffset()) {
      forEachResult(withheld.remove(), listener::resultRead);
    }
  }

  void forEachUnstable(Consumer<WindowResult> action) {
    open.undecided().forEach(entry -> forEachResult(entry, action));
    withheld.forEach(entry -> forEachResult(entry, action));
  }

  private static void forEachResult(LogEntry entry, Consumer<WindowResult> action) {
    WindowResult.allIn(entry.batch()).forEach(action);
  }
}
