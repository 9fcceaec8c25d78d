package dev.faultline.protocols.raft;

import java.util.function.LongUnaryOperator;

/** Raft's rules for log replication, commitment and snapshots (sections 5.3, 5.4 and 7). */
abstract class LogRules extends ElectionRules {
  /** A new leader resets its followers' progress before it sends anything (figure 2). */
  protected void beginTerm(Storage storage, Runnable forget) {
    forget.run();
  }

  /**
   * Returns the {@code prevLogIndex} of an AppendEntries request: the index just before the entries
   * that it carries (section 5.3).
   */
  protected long previousIndex(long nextIndex) {
    return nextIndex - 1;
  }

  /** A follower appends only if its previous entry matches the leader's (section 5.3). */
  protected boolean mayAppend(long ownTermAtPrevious, long previousTerm) {
    return ownTermAtPrevious == previousTerm;
  }

  /** An entry that conflicts with the leader's is removed, with all that follow (section 5.3). */
  protected boolean conflicts(long ownTerm, long leadersTerm) {
    return ownTerm != leadersTerm;
  }

  /** A leader counts only responses from its current term (section 5.3). */
  protected boolean mayCountAnswer(long answerTerm, long currentTerm) {
    return answerTerm == currentTerm;
  }

  /** Reordered responses never lower a match index (figure 2, matchIndex). */
  protected long raiseMatch(long matchIndex, long reported) {
    return Math.max(matchIndex, reported);
  }

  /**
   * A leader sends entries before they are on its own stable storage, but counts itself only once
   * they are (dissertation, section 10.2.1).
   *
   * @return the leader's own match index
   */
  protected long ownMatch(long durableIndex, long lastIndex) {
    return durableIndex;
  }

  /**
   * Returns whether the entries that a disk sync covered are still in the log. After a truncation,
   * the sync does not count for the entries that replaced them (etcd's raft, "append ABA race").
   *
   * @param truncationsThen how often the log had been truncated when the sync began
   */
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return truncationsThen == truncationsNow;
  }

  /**
   * A leader commits by counting replicas only up to an entry of its own term, which also commits
   * all earlier entries (figure 2, "Leaders"; section 5.4.2).
   *
   * @param indexOnMajority the last index that a majority holds, above the commit index
   * @param termAt the term of the entry at an index
   * @return the new commit index; the old one when it stays
   */
  protected long commitByCounting(
      long commitIndex, long indexOnMajority, LongUnaryOperator termAt, long currentTerm) {
    return mayCommit(termAt.applyAsLong(indexOnMajority), currentTerm)
        ? indexOnMajority
        : commitIndex;
  }

  /** By counting replicas, a leader commits entries of its own term only (section 5.4.2). */
  protected boolean mayCommit(long entryTerm, long currentTerm) {
    return entryTerm == currentTerm;
  }

  /**
   * A follower commits only entries that it knows to match the leader's (section 5.3).
   *
   * @param lastIndex the last index of the follower's log
   */
  protected long followCommit(long leaderCommit, long lastAgreedIndex, long lastIndex) {
    return Math.min(leaderCommit, lastAgreedIndex);
  }

  /**
   * A snapshot covers exactly the applied entries (section 7).
   *
   * @param lastIndex the last index of the log
   */
  protected long snapshotIndex(long lastApplied, long lastIndex) {
    return lastApplied;
  }

  /** A follower that needs a compacted entry gets the snapshot (section 7). */
  protected boolean needsSnapshot(long nextIndex, long snapshotIndex) {
    return nextIndex <= snapshotIndex;
  }

  /**
   * Returns whether a leader may send this snapshot to a follower. It may send any snapshot that it
   * has, whichever server took it (section 7).
   */
  protected boolean mayServe(Snapshot snapshot, long currentTerm) {
    return snapshot.lastIndex() > 0;
  }

  /**
   * Snapshot chunks are assembled in order, each once (figure 13, steps 2 to 4).
   *
   * @param offset the offset of the chunk
   * @param received the number of items received so far
   */
  protected boolean isNextPiece(long offset, long received) {
    return offset == received;
  }

  /**
   * A follower whose log already contains a snapshot's last entry keeps its log (figure 13, step
   * 6).
   *
   * @param ownSnapshotIndex the last index of the server's own snapshot
   * @param ownTerm of the server's entry at {@code lastIncluded}; 0 when it has none
   */
  protected boolean covers(
      long ownSnapshotIndex, long ownTerm, long lastIncluded, long lastIncludedTerm) {
    return lastIncluded <= ownSnapshotIndex || ownTerm == lastIncludedTerm;
  }

  /**
   * Returns the term to record at the last index of an installed snapshot: the snapshot's own,
   * because it replaces a conflicting log, including the entry at that index (figure 13, step 7).
   *
   * @param ownTerm the term of the entry that was at that index; 0 for none
   * @return the term that precedes the first entry after the snapshot
   */
  protected long termAtSnapshot(long ownTerm, long snapshotTerm) {
    return snapshotTerm;
  }

  /** A follower skips entries that its snapshot already covers (section 7). */
  protected boolean isInSnapshot(long index, long snapshotIndex) {
    return index <= snapshotIndex;
  }
}
