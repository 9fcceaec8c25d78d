package dev.faultline.protocols.raft;

import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of one follower: figure 2's {@code nextIndex[]} and {@code matchIndex[]}, and
 * what is under way to it.
 *
 * <p>It is in one of three states. While the leader looks for the place where their logs agree, one
 * batch of entries is under way at most: it probes. Once the follower has agreed, several may be
 * under way: it replicates (dissertation, section 10.2.1). A follower that is behind the start of
 * the leader's log gets its snapshot, piece by piece.
 */
final class Progress {
  private final Member member;

  /** Answers to earlier rounds were given to an earlier member on the same server. */
  private final long joinedInRound;

  private final int pipeline;

  /**
   * The last indexes of the batches under way, in order; {@link #inFlight} of them. It grows on
   * demand, since a pipeline may be longer than memory holds.
   */
  private long[] sentTo = new long[1];

  private int inFlight;

  /** How often a batch was refused for overtaking since the follower last came further. */
  private int overtakings;

  private boolean agrees;
  private boolean named;
  private boolean votes;
  private boolean votesOutgoing;
  private long nextIndex;
  private long matchIndex;
  private long round;
  private boolean heard;
  private @Nullable Snapshot snapshot;
  private long offset;

  /**
   * Nothing is known of the follower. The leader guesses that it has everything (section 5.3).
   *
   * @param joinedInRound the first round of this member
   * @param pipeline the most batches under way, at least 1
   */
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

  /** Says what the configuration in force makes of the follower. */
  void seat(boolean isMember, boolean votesNow, boolean votesAmongOutgoing) {
    named = isMember;
    votes = votesNow;
    votesOutgoing = votesAmongOutgoing;
  }

  /** Does the configuration in force name the follower? One that it left out has to learn of it. */
  boolean isMember() {
    return named;
  }

  boolean votesIn(int electorate) {
    return electorate == 0 ? votes : votesOutgoing;
  }

  /** Was a request of this round sent to this member, not to an earlier one? */
  boolean answers(long answeredRound) {
    return answeredRound >= joinedInRound;
  }

  /** The first entry that the follower may not have. */
  long nextIndex() {
    return nextIndex;
  }

  /** The first entry that is not under way either. */
  long nextUnsent() {
    return inFlight == 0 ? nextIndex : sentTo[inFlight - 1] + 1;
  }

  /** Up to here the follower's log is known to be the leader's, durably. */
  long matchIndex() {
    return matchIndex;
  }

  /** Are entries, or a piece of a snapshot, under way? */
  boolean hasUnderWay() {
    return inFlight > 0 || snapshot != null;
  }

  /** Is as much under way as may be? */
  boolean isBusy() {
    return snapshot != null || inFlight >= (agrees ? pipeline : 1);
  }

  /** The newest round of heartbeats that the follower answered. */
  long round() {
    return round;
  }

  private void probe() {
    agrees = false;
    nothingUnderWay();
    snapshot = null;
  }

  /** What was under way counts as lost. */
  void nothingUnderWay() {
    inFlight = 0;
  }

  /** Entries up to here are under way, after those that were; there is room for them. */
  void sent(long lastIndex) {
    if (inFlight == sentTo.length) {
      sentTo = Arrays.copyOf(sentTo, 2 * inFlight);
    }
    sentTo[inFlight++] = lastIndex;
  }

  void answered(long answeredRound) {
    round = Math.max(round, answeredRound);
    heard = true;
  }

  /** Has the follower answered since {@link #forgetHeard}? */
  boolean isHeard() {
    return heard;
  }

  void forgetHeard() {
    heard = false;
  }

  void matched(long index) {
    if (index > matchIndex) {
      overtakings = 0;
    }
    matchIndex = index;
    nextIndex = Math.max(nextIndex, index + 1);
    agrees = true;
    arrived(index);
    if (snapshot != null && index >= snapshot.lastIndex()) {
      snapshot = null;
    }
  }

  private void arrived(long index) {
    int batches = 0;
    while (batches < inFlight && sentTo[batches] <= index) {
      batches++;
    }
    inFlight -= batches;
    System.arraycopy(sentTo, batches, sentTo, 0, inFlight);
  }

  /**
   * The follower's log differs before the next index.
   *
   * @return is there an earlier index to try? Not when the refusal is old news
   */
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
   * The follower refused a batch that overtook an earlier one. It has to be sent again, with all
   * that followed it. After more such refusals than batches can be under way, the earlier one is
   * taken for lost and the leader probes: each copy would be refused again, at once, and each
   * refusal that the network doubles would double the copies.
   *
   * @param previousIndex of the entry before the batch
   * @return was it under way?
   */
  boolean overtook(long previousIndex) {
    int before = inFlight;
    if (agrees && previousIndex >= matchIndex) {
      while (inFlight > 0 && sentTo[inFlight - 1] > previousIndex) {
        inFlight--;
      }
    }
    if (inFlight < before && ++overtakings > pipeline) {
      probe();
    }
    return inFlight < before;
  }

  /** The snapshot that is on its way; null for none. */
  @Nullable Snapshot snapshot() {
    return snapshot;
  }

  /** The place of the snapshot's item to send next. */
  long offset() {
    return offset;
  }

  /** A snapshot sets out. */
  void begin(Snapshot latest) {
    nothingUnderWay();
    snapshot = latest;
    offset = 0;
  }

  /**
   * The follower tells how far it got with a snapshot.
   *
   * @return does it need another piece than it was sent?
   */
  boolean goOn(long lastIndex, long wanted) {
    boolean news = snapshot != null && snapshot.lastIndex() == lastIndex && wanted != offset;
    if (news) {
      offset = wanted;
    }
    return news;
  }
}
