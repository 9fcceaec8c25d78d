package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of one follower: figure 2's {@code nextIndex[]} and {@code matchIndex[]}, and
 * the messages in flight.
 *
 * <p>A follower is in one of three states. Probing: the leader searches for the point where the
 * logs match, with one batch in flight. Replicating: the logs match, and batches are pipelined
 * (dissertation, section 10.2.1). Snapshot: the follower needs compacted entries, and gets a
 * snapshot in chunks.
 */
final class Progress {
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

  private boolean replicating;
  private boolean inConfiguration;
  private boolean votes;
  private boolean votesOutgoing;
  private long nextIndex;
  private long matchIndex;
  private long round;
  private boolean recentActive;
  private @Nullable Snapshot snapshot;
  private long offset;

  /** Starts with the optimistic guess that the follower has the whole log (section 5.3). */
  Progress(Member member, long lastIndex, long joinedInRound, int pipeline) {
    this.member = member;
    this.nextIndex = lastIndex + 1;
    this.joinedInRound = joinedInRound;
    this.pipeline = pipeline;
  }

  Member member() {
    return member;
  }

  NodeId follower() {
    return member.server();
  }

  /** Records the follower's status in the active configuration. */
  void setMembership(boolean isMember, boolean votesNow, boolean votesAmongOutgoing) {
    inConfiguration = isMember;
    votes = votesNow;
    votesOutgoing = votesAmongOutgoing;
  }

  /**
   * Returns whether the follower is in the active configuration; false while it is being removed.
   */
  boolean isMember() {
    return inConfiguration;
  }

  boolean votesIn(int electorate) {
    return electorate == 0 ? votes : votesOutgoing;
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
    return inFlight > 0 || snapshot != null;
  }

  /** Returns whether flow control forbids sending more. */
  boolean isPaused() {
    return snapshot != null || inFlight >= (replicating ? pipeline : 1);
  }

  /** Returns the latest heartbeat round that the follower acknowledged. */
  long round() {
    return round;
  }

  private void probe() {
    replicating = false;
    resetInFlight();
    snapshot = null;
  }

  /** Treats all batches in flight as lost. */
  void resetInFlight() {
    inFlight = 0;
  }

  /** Records a sent batch that ends at this index. The pipeline must have room for it. */
  void sent(long lastIndex) {
    if (inFlight == inFlightLastIndexes.length) {
      inFlightLastIndexes = Arrays.copyOf(inFlightLastIndexes, 2 * inFlight);
    }
    inFlightLastIndexes[inFlight++] = lastIndex;
  }

  void answered(long answeredRound) {
    round = Math.max(round, answeredRound);
    recentActive = true;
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
    replicating = true;
    freeInFlightUpTo(index);
    if (snapshot != null && index >= snapshot.lastIndex()) {
      snapshot = null;
    }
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
    if (replicating && previousIndex >= matchIndex) {
      while (inFlight > 0 && inFlightLastIndexes[inFlight - 1] > previousIndex) {
        inFlight--;
      }
    }
    if (inFlight < before && ++reorderedRejections > pipeline) {
      probe();
    }
    return inFlight < before;
  }

  @Nullable Snapshot snapshot() {
    return snapshot;
  }

  /** Returns the offset of the next snapshot item to send. */
  long offset() {
    return offset;
  }

  void startSnapshot(Snapshot latest) {
    resetInFlight();
    snapshot = latest;
    offset = 0;
  }

  /** Records the snapshot offset that the follower asks for, and returns whether it changed. */
  boolean resumeSnapshot(long lastIndex, long wanted) {
    boolean changed = snapshot != null && snapshot.lastIndex() == lastIndex && wanted != offset;
    if (changed) {
      offset = wanted;
    }
    return changed;
  }
}
