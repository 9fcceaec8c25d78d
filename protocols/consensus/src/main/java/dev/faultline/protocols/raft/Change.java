package dev.faultline.protocols.raft;

import java.util.List;

/** A change of a server's persistent state (figure 2), as its disk keeps it. */
sealed interface Change {
  record NewTermOrVote(TermAndVote value) implements Change {}

  /** Takes the place of the entry at its index, if there is one, and of all after it. */
  record NewEntry(long index, Entry entry) implements Change {}

  /**
   * All there is, so that earlier changes need not be kept (section 7). One record, so that no
   * crash can tear the snapshot from the entries that follow it.
   *
   * @param rest the entries after the snapshot
   */
  record NewStart(Snapshot snapshot, TermAndVote termAndVote, List<Entry> rest) implements Change {
    public NewStart {
      rest = List.copyOf(rest);
    }
  }
}
