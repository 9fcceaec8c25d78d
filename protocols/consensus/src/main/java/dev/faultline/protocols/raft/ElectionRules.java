package dev.faultline.protocols.raft;

import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** Raft's rules for leader election (section 5.2 and related sections). */
abstract class ElectionRules {
  /** Pre-vote: a server asks if it could win before it raises its term (dissertation, 9.6). */
  protected boolean asksFirst(RaftConfig config) {
    return config.preVote();
  }

  /**
   * A server grants a pre-vote only if the term that the candidate would start, {@code
   * candidateTerm + 1}, is newer than its own (dissertation, section 9.6).
   */
  protected boolean mayGrantPreVote(long candidateTerm, long currentTerm) {
    return candidateTerm >= currentTerm;
  }

  /**
   * A voter may start an election. So may a server whose removal is uncommitted, because the others
   * may still need its log (dissertation, section 4.2.2).
   *
   * @param votes whether the server is a voter in the newest configuration in its log
   * @param votedBefore whether it was a voter before that configuration, which is uncommitted
   */
  protected boolean mayStand(boolean votes, boolean votedBefore) {
    return votes || votedBefore;
  }

  /**
   * A server that hears from a leader ignores candidates, except in a leadership transfer
   * (dissertation, sections 4.2.3 and 9.6).
   *
   * @param transfer whether the leader asked the candidate to campaign
   */
  protected boolean ignoresCandidate(boolean hearsLeader, boolean transfer) {
    return hearsLeader && !transfer;
  }

  /**
   * A leader always counts as having a live leader, so it ignores candidates however long ago it
   * sent its last heartbeat (dissertation, section 9.6).
   */
  protected boolean hearsItself() {
    return true;
  }

  /** A server that sees a newer term becomes a follower (figure 2, "All Servers"). */
  protected boolean entersTerm(long heardTerm, long currentTerm) {
    return heardTerm > currentTerm;
  }

  /** A server rejects a request from an older term (figure 2, receivers, step 1). */
  protected boolean isOutdated(long requestTerm, long currentTerm) {
    return requestTerm < currentTerm;
  }

  /** A server answers requests from older terms, so that the sender learns the new one (5.1). */
  protected boolean answersOldTerm() {
    return true;
  }

  /**
   * Returns whether a request names this server's current disk ID. A server that lost its disk is a
   * new member, and ignores requests for the old one (Kafka, KIP-853; Vanlightly's specification of
   * Raft with reconfiguration).
   */
  protected boolean isForThisDisk(long meant, long own) {
    return meant == own;
  }

  /** One vote per term, first come, first served (section 5.2). */
  protected boolean mayGrantVote(Optional<NodeId> votedFor, NodeId candidate) {
    return votedFor.isEmpty() || votedFor.get().equals(candidate);
  }

  /**
   * Returns whether the candidate's log is at least as up to date as the voter's (section 5.4.1).
   */
  protected boolean isUpToDate(
      long candidateLastIndex, long candidateLastTerm, long ownLastIndex, long ownLastTerm) {
    return candidateLastTerm > ownLastTerm
        || (candidateLastTerm == ownLastTerm && candidateLastIndex >= ownLastIndex);
  }

  /**
   * A server resets its election timer when it grants a vote, not when it merely receives a request
   * (section 5.2; figure 2, "Followers").
   */
  protected boolean restartsTimeout(boolean granted) {
    return granted;
  }

  /** Returns whether to count a vote: only if it was given in the current term (section 5.2). */
  protected boolean mayCountVote(long voteTerm, long currentTerm) {
    return voteTerm == currentTerm;
  }

  /** Each server's vote counts once, even if its response is duplicated (section 5.2). */
  protected boolean isFirstVote(Collection<NodeId> counted, NodeId voter) {
    return !counted.contains(voter);
  }

  /** Returns the quorum size. Any two majorities share a server (section 5.2). */
  protected int majority(int servers) {
    return servers / 2 + 1;
  }

  /**
   * A new leader appends a no-op entry to find out which entries are committed (dissertation,
   * section 6.4).
   */
  protected boolean startsWithNoOp() {
    return true;
  }

  /** Returns the heartbeat interval, which is shorter than any election timeout (section 5.6). */
  protected Duration heartbeat(RaftConfig config) {
    return config.heartbeat();
  }

  /**
   * Returns whether a leader checks once per election timeout that a majority responds
   * (dissertation, section 6.2).
   */
  protected boolean checksQuorum(RaftConfig config) {
    return config.checkQuorum();
  }

  /**
   * Check-quorum: a leader steps down unless a majority has responded (dissertation, section 6.2).
   *
   * @param heardMajority whether a majority has responded since the last check
   */
  protected boolean mayStayLeader(boolean heardMajority) {
    return heardMajority;
  }
}
