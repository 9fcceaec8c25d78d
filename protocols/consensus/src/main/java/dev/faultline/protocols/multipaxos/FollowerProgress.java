package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Member;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The leader's view of one follower's replication progress. */
final class FollowerProgress {
  /**
   * A batch counts as lost once this many later batches are acknowledged before it, as in TCP's
   * fast retransmit (RFC 5681, section 3.2).
   */
  private static final int LOST_AFTER = 3;

  private final Member member;
  private final NavigableSet<Long> inFlight = new TreeSet<>();
  private final NavigableSet<Long> acceptedOutOfOrder = new TreeSet<>();
  private long accepted;
  private long next;
  private long acceptedAtHeartbeat;
  private long round;
  private long chosen;
  private boolean hasResponded;
  private int overtaken;
  private boolean recentActive;

  FollowerProgress(Member member, long chosen) {
    this.member = member;
    this.accepted = chosen;
    this.acceptedAtHeartbeat = chosen;
    this.next = chosen + 1;
  }

  Member member() {
    return member;
  }

  /** Returns the first slot of the next batch. */
  long next() {
    return next;
  }

  /** Returns the latest heartbeat round that the follower acknowledged. */
  long round() {
    return round;
  }

  /** Returns the last slot that the follower knows to be chosen. */
  long chosen() {
    return chosen;
  }

  boolean hasResponded() {
    return hasResponded;
  }

  /** Returns whether the follower has responded since the previous call. */
  boolean pollRecentActive() {
    boolean was = recentActive;
    recentActive = false;
    return was;
  }

  /** Returns the number of unacknowledged batches. */
  int inFlight() {
    return inFlight.size();
  }

  void sent(long firstSlot, int count) {
    inFlight.add(firstSlot);
    next = firstSlot + count;
  }

  /** Handles the acknowledgement of a batch; these may arrive in any order. */
  void answered(MultiPaxosMessage.Accepted answer) {
    recentActive = true;
    hasResponded = true;
    chosen = Math.max(chosen, answer.chosen());
    round = Math.max(round, answer.round());
    if (answer.count() > 0) {
      inFlight.remove(answer.firstSlot());
      detectLoss(answer.firstSlot());
    }
    accepted = Math.max(accepted, answer.chosen());
    for (int i = 0; i < answer.count(); i++) {
      acceptedOutOfOrder.add(answer.firstSlot() + i);
    }
    while (!acceptedOutOfOrder.isEmpty() && acceptedOutOfOrder.first() <= accepted + 1) {
      accepted = Math.max(accepted, acceptedOutOfOrder.pollFirst());
    }
    next = Math.max(next, accepted + 1);
    inFlight.headSet(accepted, true).clear();
  }

  /** Treats a batch as lost once several later ones have been acknowledged before it. */
  private void detectLoss(long answered) {
    boolean isOvertaken = !inFlight.isEmpty() && inFlight.first() < answered;
    overtaken = isOvertaken ? overtaken + 1 : 0;
    if (overtaken == LOST_AFTER) {
      rewind();
    }
  }

  private void rewind() {
    overtaken = 0;
    inFlight.clear();
    next = accepted + 1;
  }

  /** Rewinds to the first unacknowledged slot if nothing progressed since the last heartbeat. */
  void heartbeat() {
    if (accepted == acceptedAtHeartbeat && accepted + 1 < next) {
      rewind();
    }
    acceptedAtHeartbeat = accepted;
  }
}
