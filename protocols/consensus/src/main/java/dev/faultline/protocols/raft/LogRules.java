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
   * Returns the leader's own match index. A leader replicates entries while it writes them, but
   * counts itself only for those on its stable storage (dissertation, section 10.2.1).
   */
  protected long ownMatch(long durableIndex, long lastIndex) {
    return durableIndex;
  }

  /**
   * Returns whether a finished disk sync still applies to the log. It does not if the log was
   * truncated after the sync began (etcd's raft, "append ABA race").
   */
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return truncationsThen == truncationsNow;
  }

  /**
   * Returns the leader's new commit index. It advances only to an entry of the leader's own term,
   * which also commits all earlier entries (figure 2, "Leaders"; section 5.4.2).
   *
   * @param indexOnMajority the last index that a majority holds; above the commit index
   */
  protected long commitByCounting(
      long commitIndex, long indexOnMajority, LongUnaryOperator termAt, long currentTerm) {
    return mayCommit(termAt.applyAsLong(indexOnMajority), currentTerm)
        ? indexOnMajority
        : commitIndex;
  }

  /**
   * A leader commits by counting replicas only if the entry is from its own term (section 5.4.2).
   */
  protected boolean mayCommit(long entryTerm, long currentTerm) {
    return entryTerm == currentTerm;
  }

  /**
   * Returns a follower's new commit index, which covers only entries known to match the leader's
   * (section 5.3).
   *
   * @param lastIndex the last index of the follower's log
   */
  protected long followCommit(long leaderCommit, long lastAgreedIndex, long lastIndex) {
    return Math.min(leaderCommit, lastAgreedIndex);
  }

  /**
   * Returns the last index of a new snapshot, which covers exactly the applied entries (section 7).
   */
  protected long snapshotIndex(long lastApplied, long lastIndex) {
    return lastApplied;
  }

  /** A follower that needs a compacted entry gets the snapshot (section 7). */
  protected boolean needsSnapshot(long nextIndex, long snapshotIndex) {
    return nextIndex <= snapshotIndex;
  }

  /**
   * A leader may send any snapshot that it has, whichever server or term it is from (section 7).
   */
  protected boolean mayServe(Snapshot snapshot, long currentTerm) {
    return snapshot.lastIndex() > 0;
  }

  /**
   * Snapshot chunks are assembled in order, each once (figure 13, steps 2 to 4).
   *
   * @param received the number of snapshot items received so far
   */
  protected boolean isNextPiece(long offset, long received) {
    return offset == received;
  }

  /**
   * Returns whether a follower already has a snapshot's last entry, and so keeps its log (figure
   * 13, step 6).
   *
   * @param ownSnapshotIndex the last index of the follower's own snapshot
   * @param ownTerm the term of the follower's entry at {@code lastIncluded}; 0 if it has none
   */
  protected boolean covers(
      long ownSnapshotIndex, long ownTerm, long lastIncluded, long lastIncludedTerm) {
    return lastIncluded <= ownSnapshotIndex || ownTerm == lastIncludedTerm;
  }

  /**
   * Returns the term to record at the last index of an installed snapshot. It is the snapshot's
   * term, because the snapshot replaces any conflicting entry there (figure 13, step 7).
   *
   * @param ownTerm the term of the follower's entry at that index; 0 if it has none
   */
  protected long termAtSnapshot(long ownTerm, long snapshotTerm) {
    return snapshotTerm;
  }

  /** A follower skips entries that its snapshot already covers (section 7). */
  protected boolean isInSnapshot(long index, long snapshotIndex) {
    return index <= snapshotIndex;
  }
}
