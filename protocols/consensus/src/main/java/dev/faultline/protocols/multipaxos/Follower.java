package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Member;
import java.util.NavigableSet;
import java.util.TreeSet;

/** What a leader knows of one other server. */
final class Follower {
  /** As many as TCP waits for before it sends again (RFC 5681, section 3.2). */
  private static final int LOST_AFTER = 3;

  private final Member member;
  private final NavigableSet<Long> underWay = new TreeSet<>();
  private final NavigableSet<Long> ahead = new TreeSet<>();
  private long accepted;
  private long next;
  private long acceptedAtBeat;
  private long round;
  private long chosen;
  private boolean heardEver;
  private int overtaken;
  private boolean heard;

  /**
   * @param chosen up to here nothing has to be accepted any more
   */
  Follower(Member member, long chosen) {
    this.member = member;
    this.accepted = chosen;
    this.acceptedAtBeat = chosen;
    this.next = chosen + 1;
  }

  Member member() {
    return member;
  }

  /** Where the next batch starts. */
  long next() {
    return next;
  }

  /** The newest round of heartbeats that it answered. */
  long round() {
    return round;
  }

  /** Up to here it knows what was chosen. */
  long chosen() {
    return chosen;
  }

  /** Did it ever answer? */
  boolean isHeard() {
    return heardEver;
  }

  /** Did it answer since the last time that this was asked? */
  boolean takeHeard() {
    boolean was = heard;
    heard = false;
    return was;
  }

  /** How many batches it has not answered. */
  int underWay() {
    return underWay.size();
  }

  void sent(long firstSlot, int count) {
    underWay.add(firstSlot);
    next = firstSlot + count;
  }

  /** It accepted a batch; batches may be answered in any order. */
  void answered(MultiPaxosMessage.Accepted answer) {
    heard = true;
    heardEver = true;
    chosen = Math.max(chosen, answer.chosen());
    round = Math.max(round, answer.round());
    if (answer.count() > 0) {
      underWay.remove(answer.firstSlot());
      noteOvertaken(answer.firstSlot());
    }
    accepted = Math.max(accepted, answer.chosen());
    for (int i = 0; i < answer.count(); i++) {
      ahead.add(answer.firstSlot() + i);
    }
    while (!ahead.isEmpty() && ahead.first() <= accepted + 1) {
      accepted = Math.max(accepted, ahead.pollFirst());
    }
    next = Math.max(next, accepted + 1);
    underWay.headSet(accepted, true).clear();
  }

  /** A batch that several later ones have overtaken is taken for lost. */
  private void noteOvertaken(long answered) {
    boolean isOvertaken = !underWay.isEmpty() && underWay.first() < answered;
    overtaken = isOvertaken ? overtaken + 1 : 0;
    if (overtaken == LOST_AFTER) {
      startOver();
    }
  }

  private void startOver() {
    overtaken = 0;
    underWay.clear();
    next = accepted + 1;
  }

  /** Starts over behind what it accepted, if it got no further since the last heartbeat. */
  void beat() {
    if (accepted == acceptedAtBeat && accepted + 1 < next) {
      startOver();
    }
    acceptedAtBeat = accepted;
  }
}
