package dev.faultline.histories.syntax;

import org.jspecify.annotations.Nullable;

/** Receives the entries of a file in order: its events or operations, as plain values. */
@FunctionalInterface
public interface HistoryEntrySink {
  /** Accepts the entry that starts on this line. */
  void accept(@Nullable Object entry, long line);
}
