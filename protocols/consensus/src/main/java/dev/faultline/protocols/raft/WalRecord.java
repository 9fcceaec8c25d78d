package dev.faultline.protocols.raft;

import java.util.List;

/** A write-ahead log record: one change to a server's persistent state (figure 2). */
sealed interface WalRecord {
  record NewTermOrVote(TermAndVote value) implements WalRecord {}

  /** A log entry, which replaces any entry at its index and all later ones. */
  record NewEntry(long index, Entry entry) implements WalRecord {}

  /**
   * A checkpoint of the whole state, which replaces all earlier records (section 7). It is one
   * record so that a crash cannot separate the snapshot from the entries after it.
   *
   * @param rest the entries after the snapshot
   */
  record NewStart(Snapshot snapshot, TermAndVote termAndVote, List<Entry> rest)
      implements WalRecord {
    public NewStart {
      rest = List.copyOf(rest);
    }
  }
}
