package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of one follower: figure 2's {@code nextIndex[]} and {@code matchIndex[]}, and
 * the messages in flight.
 *
 * <p>The assertions of {@link #checkInvariants} hold whatever the follower answers and whichever
 * rules are flawed.
 */
final class Progress {
  private sealed interface State {}

  private enum SendingEntries implements State {
    /** The leader searches for the point where the logs match, with one batch in flight. */
    PROBE,
    /** The logs match, and batches are pipelined (dissertation, section 10.2.1). */
    REPLICATE
  }

  /** The follower needs compacted entries, and gets a snapshot in chunks, next from the offset. */
  private record SendingSnapshot(Snapshot snapshot, long offset) implements State {}

  private final Member member;

  /**
   * The heartbeat round in which this follower joined. Responses to earlier rounds are from a
   * previous member on the same server.
   */
  private final long joinedInRound;

  private final int pipeline;

  /**
   * The last index of each of the {@link #inFlight} batches, in order. The array grows on demand,
   * since the configured pipeline may be too large to allocate.
   */
  private long[] inFlightLastIndexes = new long[1];

  private int inFlight;

  /** The number of batches rejected for arriving out of order since the match index last rose. */
  private int reorderedRejections;

  private State state = SendingEntries.PROBE;
  private boolean inConfiguration;
  private long nextIndex;
  private long matchIndex;
  private long round;
  private boolean recentActive;
  private long unansweredHeartbeats;

  /** Starts with the optimistic guess that the follower has the whole log (section 5.3). */
  Progress(Member member, long lastIndex, long joinedInRound, int pipeline) {
    this.member = member;
    this.nextIndex = lastIndex + 1;
    this.joinedInRound = joinedInRound;
    this.pipeline = pipeline;
    checkInvariants();
  }

  Member member() {
    return member;
  }

  NodeId follower() {
    return member.server();
  }

  void setMember(boolean isMember) {
    inConfiguration = isMember;
  }

  /**
   * Returns whether the follower is in the active configuration; false while it is being removed.
   */
  boolean isMember() {
    return inConfiguration;
  }

  /** Returns whether a response to this heartbeat round was sent after this follower joined. */
  boolean isSinceJoining(long answeredRound) {
    return answeredRound >= joinedInRound;
  }

  /** Returns the first index that the follower may lack. */
  long nextIndex() {
    return nextIndex;
  }

  /** Returns the first index that is neither acknowledged nor in flight. */
  long nextUnsent() {
    return inFlight == 0 ? nextIndex : inFlightLastIndexes[inFlight - 1] + 1;
  }

  /** Returns the highest index known to be durably replicated on the follower. */
  long matchIndex() {
    return matchIndex;
  }

  boolean hasInFlight() {
    return inFlight > 0 || state instanceof SendingSnapshot;
  }

  /** Returns whether flow control forbids sending more. */
  boolean isPaused() {
    return inFlight >= maxInFlight();
  }

  private int maxInFlight() {
    if (state == SendingEntries.REPLICATE) {
      return pipeline;
    }
    return state == SendingEntries.PROBE ? 1 : 0;
  }

  /** Returns the latest heartbeat round that the follower acknowledged. */
  long round() {
    return round;
  }

  private void probe() {
    state = SendingEntries.PROBE;
    resetInFlight();
  }

  /** Treats all batches in flight as lost. */
  void resetInFlight() {
    inFlight = 0;
  }

  /** Records a sent batch that ends at this index. The pipeline must have room for it. */
  void sent(long lastIndex) {
    if (lastIndex < nextUnsent()) {
      throw broken("a batch that ends at " + lastIndex + " must follow those already sent");
    }
    if (inFlight == inFlightLastIndexes.length) {
      inFlightLastIndexes = Arrays.copyOf(inFlightLastIndexes, 2 * inFlight);
    }
    inFlightLastIndexes[inFlight++] = lastIndex;
    checkInvariants();
  }

  void answered(long answeredRound) {
    round = Math.max(round, answeredRound);
    recentActive = true;
    unansweredHeartbeats = 0;
  }

  void sentHeartbeat() {
    unansweredHeartbeats++;
  }

  void clearUnansweredHeartbeats() {
    unansweredHeartbeats = 0;
  }

  /** Returns the number of heartbeats that were sent since the follower's last response. */
  long unansweredHeartbeats() {
    return unansweredHeartbeats;
  }

  /** Returns whether the follower has responded since {@link #clearRecentActive}. */
  boolean isRecentActive() {
    return recentActive;
  }

  void clearRecentActive() {
    recentActive = false;
  }

  void matched(long index) {
    if (index > matchIndex) {
      reorderedRejections = 0;
    }
    matchIndex = index;
    nextIndex = Math.max(nextIndex, index + 1);
    freeInFlightUpTo(index);
    if (!(state instanceof SendingSnapshot sending && index < sending.snapshot().lastIndex())) {
      state = SendingEntries.REPLICATE;
    }
    checkInvariants();
  }

  private void freeInFlightUpTo(long index) {
    int batches = 0;
    while (batches < inFlight && inFlightLastIndexes[batches] <= index) {
      batches++;
    }
    inFlight -= batches;
    System.arraycopy(inFlightLastIndexes, batches, inFlightLastIndexes, 0, inFlight);
  }

  /** Lowers the next index after a rejection, and returns false if the rejection is stale. */
  boolean retryFrom(long index) {
    long earlier = Math.max(index, matchIndex + 1);
    if (earlier >= nextIndex) {
      return false;
    }
    nextIndex = earlier;
    probe();
    checkInvariants();
    return true;
  }

  /**
   * Handles the rejection of a batch that overtook an earlier one: the rejected batch and all later
   * ones must be resent. After more such rejections than the pipeline holds, the leader assumes
   * that the earlier batch was lost and goes back to probing. Otherwise every resend would be
   * rejected too, and duplicated rejections would multiply the traffic.
   *
   * @param previousIndex the index before the rejected batch
   * @return whether the batch was in flight
   */
  boolean rejectedOutOfOrder(long previousIndex) {
    int before = inFlight;
    if (state == SendingEntries.REPLICATE && previousIndex >= matchIndex) {
      while (inFlight > 0 && inFlightLastIndexes[inFlight - 1] > previousIndex) {
        inFlight--;
      }
    }
    if (inFlight < before && ++reorderedRejections > pipeline) {
      probe();
    }
    checkInvariants();
    return inFlight < before;
  }

  @Nullable Snapshot snapshot() {
    return state instanceof SendingSnapshot sending ? sending.snapshot() : null;
  }

  /** Returns the offset of the next snapshot item to send. */
  long offset() {
    return state instanceof SendingSnapshot sending ? sending.offset() : 0;
  }

  void startSnapshot(Snapshot latest) {
    resetInFlight();
    state = new SendingSnapshot(latest, 0);
  }

  /** Records the snapshot offset that the follower asks for, and returns whether it changed. */
  boolean resumeSnapshot(long lastIndex, long wanted) {
    if (state instanceof SendingSnapshot(Snapshot snapshot, long offset)
        && snapshot.lastIndex() == lastIndex
        && wanted != offset) {
      state = new SendingSnapshot(snapshot, wanted);
      return true;
    }
    return false;
  }

  private void checkInvariants() {
    if (matchIndex < 0 || matchIndex >= nextIndex) {
      throw broken("the match index must be at least 0 and below the next index");
    }
    if (inFlight > maxInFlight()) {
      throw broken("at most " + maxInFlight() + " batches may be in flight");
    }
  }

  private IllegalStateException broken(String requirement) {
    return new IllegalStateException(
        requirement
            + "; "
            + follower()
            + " has match index "
            + matchIndex
            + ", next index "
            + nextIndex
            + " and "
            + inFlight
            + " batches in flight");
  }
}
