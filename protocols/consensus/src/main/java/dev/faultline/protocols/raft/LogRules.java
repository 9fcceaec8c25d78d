package dev.faultline.protocols.raft;

import java.util.function.LongUnaryOperator;

/** The rules by which logs become the same and their entries committed: sections 5.3, 5.4 and 7. */
abstract class LogRules extends ElectionRules {
  /** A new leader forgets what it knew of followers before it sends anything (figure 2). */
  protected void beginTerm(Storage storage, Runnable forget) {
    forget.run();
  }

  /** A leader tells which entry comes before those it sends (section 5.3). */
  protected long previousIndex(long nextIndex) {
    return nextIndex - 1;
  }

  /** An entry goes where the follower's log agrees with the leader's before it (section 5.3). */
  protected boolean mayAppend(long ownTermAtPrevious, long previousTerm) {
    return ownTermAtPrevious == previousTerm;
  }

  /** An entry that differs from the leader's goes, and all after it (section 5.3). */
  protected boolean conflicts(long ownTerm, long leadersTerm) {
    return ownTerm != leadersTerm;
  }

  /** An answer tells a leader something of the term that it was given in (section 5.3). */
  protected boolean mayCountAnswer(long answerTerm, long currentTerm) {
    return answerTerm == currentTerm;
  }

  /** Answers that overtake each other never lower what a leader knows (figure 2, matchIndex). */
  protected long raiseMatch(long matchIndex, long reported) {
    return Math.max(matchIndex, reported);
  }

  /**
   * A leader sends entries before they are on its own stable storage, but counts itself only once
   * they are (dissertation, section 10.2.1).
   *
   * @return up to where the leader itself counts as holding its log
   */
  protected long ownMatch(long durableIndex, long lastIndex) {
    return durableIndex;
  }

  /**
   * A sync says nothing of entries that took the place of those it covered (etcd's raft, "append
   * ABA race").
   *
   * @param truncationsThen how often the log had been cut when the sync began
   */
  protected boolean isStillThere(long truncationsThen, long truncationsNow) {
    return truncationsThen == truncationsNow;
  }

  /**
   * How far a leader commits by counting: up to an entry of its own term, and with it all that come
   * before (figure 2, "Leaders"; section 5.4.2).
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
   * A follower commits no further than it knows to agree with the leader (section 5.3).
   *
   * @param lastIndex where its log ends
   */
  protected long followCommit(long leaderCommit, long lastAgreedIndex, long lastIndex) {
    return Math.min(leaderCommit, lastAgreedIndex);
  }

  /**
   * A snapshot stands for the entries that were applied, and for no others (section 7).
   *
   * @param lastIndex where the log ends
   */
  protected long snapshotIndex(long lastApplied, long lastIndex) {
    return lastApplied;
  }

  /** A follower that needs an entry which the leader gave up gets the snapshot (section 7). */
  protected boolean needsSnapshot(long nextIndex, long snapshotIndex) {
    return nextIndex <= snapshotIndex;
  }

  /** Any leader serves its snapshot to any follower, whoever took it (section 7). */
  protected boolean mayServe(Snapshot snapshot, long currentTerm) {
    return snapshot.lastIndex() > 0;
  }

  /**
   * The pieces of a snapshot are put together in their order, each once (figure 13, steps 2 to 4).
   *
   * @param offset where the piece belongs
   * @param received how much of the snapshot is here
   */
  protected boolean isNextPiece(long offset, long received) {
    return offset == received;
  }

  /**
   * A log that reaches as far as a snapshot, with the same entry there, keeps all it has (figure
   * 13, step 6).
   *
   * @param ownSnapshotIndex what the server's own snapshot reaches to
   * @param ownTerm of the server's entry at {@code lastIncluded}; 0 when it has none
   */
  protected boolean covers(
      long ownSnapshotIndex, long ownTerm, long lastIncluded, long lastIncludedTerm) {
    return lastIncluded <= ownSnapshotIndex || ownTerm == lastIncludedTerm;
  }

  /**
   * A snapshot takes the place of a log that differs, its entry at the snapshot's end included
   * (figure 13, step 7).
   *
   * @param ownTerm of the entry that was there; 0 for none
   * @return the term before the first entry after the snapshot
   */
  protected long termAtSnapshot(long ownTerm, long snapshotTerm) {
    return snapshotTerm;
  }

  /** What a follower's snapshot stands for, it has, and more than that (section 7). */
  protected boolean isInSnapshot(long index, long snapshotIndex) {
    return index <= snapshotIndex;
  }
}
