package dev.faultline.protocols.raft;

import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** The rules by which Raft elects its leaders: section 5.2 and what belongs to it. */
abstract class ElectionRules {
  /** A server asks whether it could win before it raises its term (dissertation, section 9.6). */
  protected boolean asksFirst(RaftConfig config) {
    return config.preVote();
  }

  /**
   * A server would vote for a candidate whose next term is newer than its own (dissertation,
   * section 9.6).
   */
  protected boolean mayGrantPreVote(long candidateTerm, long currentTerm) {
    return candidateTerm >= currentTerm;
  }

  /**
   * A server that has a vote stands for election, and one whose removal is not committed yet: the
   * others may not know of it, and need this server's log (dissertation, section 4.2.2).
   *
   * @param votes has it a vote by the newest configuration in its log?
   * @param votedBefore is that not committed, and had it one by the configuration before?
   */
  protected boolean mayStand(boolean votes, boolean votedBefore) {
    return votes || votedBefore;
  }

  /**
   * While a server hears a leader, it helps nobody to replace it, unless the leader wants that
   * (dissertation, sections 4.2.3 and 9.6).
   *
   * @param transfer did the leader tell the candidate to stand?
   */
  protected boolean ignoresCandidate(boolean hearsLeader, boolean transfer) {
    return hearsLeader && !transfer;
  }

  /**
   * A leader knows that there is one, however long ago it made itself heard, and helps nobody to
   * replace it (dissertation, section 9.6).
   */
  protected boolean hearsItself() {
    return true;
  }

  /** A newer term makes anyone a follower (figure 2, "Rules for Servers, All Servers"). */
  protected boolean entersTerm(long heardTerm, long currentTerm) {
    return heardTerm > currentTerm;
  }

  /**
   * A request of an older term is refused: its leader, or its candidate, was replaced (figure 2,
   * receivers, step 1).
   */
  protected boolean isOutdated(long requestTerm, long currentTerm) {
    return requestTerm < currentTerm;
  }

  /** A server that is behind learns of the newer term from every answer (section 5.1). */
  protected boolean answersOldTerm() {
    return true;
  }

  /**
   * A server that has lost its disk is not the member that it was, and does not answer for it
   * (Kafka, KIP-853; Vanlightly's specification of Raft with reconfiguration).
   *
   * @param meant the disk of the member that is asked
   * @param own the server's present disk
   */
  protected boolean isForThisDisk(long meant, long own) {
    return meant == own;
  }

  /** One vote per term, first come, first served (section 5.2). */
  protected boolean mayGrantVote(Optional<NodeId> votedFor, NodeId candidate) {
    return votedFor.isEmpty() || votedFor.get().equals(candidate);
  }

  /** A voter's log is not newer than the candidate's (section 5.4.1). */
  protected boolean isUpToDate(
      long candidateLastIndex, long candidateLastTerm, long ownLastIndex, long ownLastTerm) {
    return candidateLastTerm > ownLastTerm
        || (candidateLastTerm == ownLastTerm && candidateLastIndex >= ownLastIndex);
  }

  /**
   * A server gives a candidate time to win when it has voted for it, and not when it was merely
   * asked (section 5.2; figure 2, "Followers").
   */
  protected boolean restartsTimeout(boolean granted) {
    return granted;
  }

  /** A vote counts in the election that it was given for (section 5.2). */
  protected boolean mayCountVote(long voteTerm, long currentTerm) {
    return voteTerm == currentTerm;
  }

  /** A server has one vote, however often its answer arrives (section 5.2). */
  protected boolean isFirstVote(Collection<NodeId> counted, NodeId voter) {
    return !counted.contains(voter);
  }

  /** How many servers decide: any two majorities share a server (section 5.2). */
  protected int majority(int servers) {
    return servers / 2 + 1;
  }

  /**
   * A new leader puts an empty entry into its log, by which it learns what is committed
   * (dissertation, section 6.4).
   */
  protected boolean startsWithNoOp() {
    return true;
  }

  /** A leader makes itself heard before any follower's patience ends (section 5.6). */
  protected Duration heartbeat(RaftConfig config) {
    return config.heartbeat();
  }

  /**
   * A leader gives up when an election timeout passes without word from a majority (dissertation,
   * section 6.2).
   */
  protected boolean checksQuorum(RaftConfig config) {
    return config.checkQuorum();
  }

  /**
   * A leader that looks for its majority stays only if it finds one (dissertation, section 6.2).
   *
   * @param heardMajority has a majority answered since it last looked?
   */
  protected boolean mayStayLeader(boolean heardMajority) {
    return heardMajority;
  }
}
