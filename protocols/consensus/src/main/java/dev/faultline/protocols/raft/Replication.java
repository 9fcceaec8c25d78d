package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftBehind;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.ReadByLease;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.AppendRejected;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.raft.RaftMessage.SnapshotWanted;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.LeaderReads;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of log replication (section 5.3).
 *
 * <p>Each follower has a limited number of batches in flight, and each acknowledgement makes room
 * for the next. Every heartbeat resends from the first unacknowledged entry. A follower that needs
 * compacted entries gets the snapshot first (section 7).
 */
final class Replication implements LeaderReads.Leadership {
  /** Caps {@code entriesPerAppend}, so that adding it to a list position cannot overflow. */
  private static final int MAX_ENTRIES = Integer.MAX_VALUE / 2;

  private static final long NEVER = -1;

  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final Storage storage;
  private final RaftLog log;
  private final ServerState state;
  private final Duration interval;
  private final int entriesPerAppend;
  private final int snapshotChunk;
  private final Timer heartbeat;
  private final ProgressTracker followers;
  private final Lease lease;
  private long round;

  /**
   * The last index of the log when all followers were sent what they could take, or {@link #NEVER}
   * if one may have been set back since.
   */
  private long sentIndex = NEVER;

  /** The heartbeat round that first carried the commit of a removal to the removed followers. */
  private long removalRound = Long.MAX_VALUE;

  private long removalIndex;

  /** When this leader stops notifying removed followers, on its own clock. */
  private long removalDeadline;

  private final long removalTimeoutNanos;

  Replication(
      Context<RaftMessage> context,
      ClusterMembership cluster,
      RaftRules rules,
      RaftConfig config,
      Storage storage,
      ServerState state) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.log = storage.log();
    this.state = state;
    this.interval = rules.heartbeat(config);
    this.entriesPerAppend = Math.min(config.entriesPerAppend(), MAX_ENTRIES);
    this.snapshotChunk = config.snapshotChunk();
    this.removalTimeoutNanos = config.electionTimeout().max().toNanos();
    this.heartbeat = context.timer("heartbeat", this::onHeartbeatTimer);
    this.followers = new ProgressTracker(cluster, rules, config.pipeline());
    this.lease =
        new Lease(
            context,
            rules.leases(),
            config.elections().leases(),
            () -> context.report(new ReadByLease(state.term())),
            (age, handedOver) ->
                context.report(new ReadByLateLease(state.term(), age, handedOver)));
  }

  /** Resets all progress at the start of a term as leader. */
  void start() {
    round = 0;
    lease.start();
    followers.start(log.lastIndex());
    sentIndex = NEVER;
    removalRound = Long.MAX_VALUE;
    heartbeat.restart(interval);
  }

  void stop() {
    heartbeat.cancel();
  }

  /** Switches the followers to the active configuration. */
  void adoptMembers() {
    round++;
    followers.adopt(log.lastIndex(), round);
    sentIndex = NEVER;
    removalRound = Long.MAX_VALUE;
  }

  /**
   * Notifies the servers that a committed configuration removed. Replication to them stops once
   * they acknowledge or an election timeout has passed.
   *
   * @param index the log index of the configuration
   */
  void releaseRemoved(long index) {
    if (!followers.hasRemoved()) {
      return;
    }
    round++;
    removalRound = round;
    removalIndex = index;
    removalDeadline = context.nanoTime() + removalTimeoutNanos;
    for (Progress follower : followers.all()) {
      if (!follower.isMember() && !follower.isPaused()) {
        sendBatch(follower);
      }
    }
  }

  /** Returns a follower's match index, or 0 if the server is not a follower. */
  long matchIndex(NodeId server) {
    Progress follower = followers.get(server);
    return follower == null ? 0 : follower.matchIndex();
  }

  /**
   * Returns the time from a follower's first unanswered heartbeat to its latest. It counts
   * heartbeats, so that a pause of this leader is not held against the follower.
   */
  Duration silence(NodeId server) {
    Progress follower = followers.get(server);
    long heartbeats = follower == null ? 0 : follower.unansweredHeartbeats();
    return interval.multipliedBy(Math.max(0, heartbeats - 1));
  }

  /** Measures a follower's {@link #silence} from now on. */
  void resetSilence(NodeId server) {
    Progress follower = followers.get(server);
    if (follower != null) {
      follower.clearUnansweredHeartbeats();
    }
  }

  /** Sends new entries to every follower that can take more. */
  void sendNewEntries() {
    sentIndex = log.lastIndex();
    for (Progress follower : followers.all()) {
      sendNewEntries(follower);
    }
  }

  /** Like {@link #sendNewEntries()}, but skips the other followers if nothing changed for them. */
  void sendNewEntriesAfterAnswer(NodeId from) {
    Progress follower = followers.get(from);
    if (sentIndex != log.lastIndex()) {
      sendNewEntries();
    } else if (follower != null) {
      sendNewEntries(follower);
    }
  }

  private void sendNewEntries(Progress follower) {
    while (canTakeMore(follower)) {
      if (!sendNext(follower)) {
        sentIndex = NEVER;
        return;
      }
    }
  }

  private boolean canTakeMore(Progress follower) {
    return !follower.isPaused() && follower.nextUnsent() <= log.lastIndex();
  }

  @Override
  public long startRound() {
    beginRound();
    for (Progress follower : followers.all()) {
      if (follower.hasInFlight() && follower.snapshot() == null) {
        send(follower, follower.nextIndex(), List.of());
      } else {
        resend(follower);
      }
    }
    return round;
  }

  private void beginRound() {
    round++;
    lease.sent(round);
  }

  @Override
  public boolean holdsLease() {
    return lease.holds(followers::haveConfirmed);
  }

  /** Gives up the lease, because a leadership transfer lets the target win without a timeout. */
  void handOver() {
    lease.handOver();
  }

  @Override
  public boolean isConfirmed(long confirmedRound) {
    return followers.haveConfirmed(confirmedRound);
  }

  boolean isConfirmedBy(List<Member> voters, long confirmedRound) {
    return followers.haveConfirmed(voters, confirmedRound);
  }

  /** Check-quorum: returns whether enough servers responded since the previous call. */
  boolean mayStayLeader() {
    boolean heardMajority = followers.pollRecentActive();
    if (!heardMajority) {
      context.report(new LostQuorum(state.term()));
    }
    return rules.mayStayLeader(heardMajority);
  }

  /** Records a follower's response; returns null if the sender is not a current follower. */
  private @Nullable Progress recordResponse(NodeId from, long answeredRound) {
    Progress follower = followers.get(from);
    if (follower == null || !follower.isSinceJoining(answeredRound)) {
      return null;
    }
    follower.answered(answeredRound);
    return follower;
  }

  void receive(NodeId from, AppendAccepted answer) {
    Progress follower = recordResponse(from, answer.round());
    if (follower == null) {
      return;
    }
    long match = rules.raiseMatch(follower.matchIndex(), answer.matchIndex());
    if (match != follower.matchIndex() && follower.isMember()) {
      context.report(new Matched(state.term(), from, match));
    }
    follower.matched(match);
    if (!follower.isMember() && knowsRemoval(answer)) {
      followers.release(follower);
    }
  }

  /**
   * Returns whether a response shows that a removed follower knows that its removal is committed.
   * It must have answered a late enough heartbeat round, and hold the configuration entry.
   */
  private boolean knowsRemoval(AppendAccepted answer) {
    return answer.round() >= removalRound && answer.matchIndex() >= removalIndex;
  }

  /** Handles a rejection by retrying from an earlier index (section 5.3). */
  void receive(NodeId from, AppendRejected answer) {
    Progress follower = recordResponse(from, answer.round());
    if (follower == null) {
      return;
    }
    sentIndex = NEVER;
    if (follower.retryFrom(earlierIndex(answer))) {
      resend(follower);
    } else if (follower.rejectedOutOfOrder(answer.previousIndex())) {
      sendNext(follower);
    }
  }

  void receive(NodeId from, SnapshotWanted answer) {
    Progress follower = recordResponse(from, answer.round());
    sentIndex = NEVER;
    if (follower != null && follower.resumeSnapshot(answer.lastIndex(), answer.offset())) {
      resend(follower);
    }
  }

  /** Returns the index to retry from, skipping a whole conflicting term (section 5.3, end). */
  private long earlierIndex(AppendRejected answer) {
    if (answer.conflictTerm() == 0) {
      return answer.firstIndex();
    }
    long last = log.lastIndexNotNewer(answer.conflictTerm(), answer.previousIndex());
    return log.termAt(last) == answer.conflictTerm()
        ? last + 1
        : Math.min(last + 1, answer.firstIndex());
  }

  long indexOnMajority() {
    return followers.indexOnMajority(rules.ownMatch(log.durableIndex(), log.lastIndex()));
  }

  private void onHeartbeatTimer() {
    if (removalRound != Long.MAX_VALUE && context.nanoTime() - removalDeadline >= 0) {
      followers.releaseRemoved();
      removalRound = Long.MAX_VALUE;
    }
    if (lease.wantsRound(followers::haveConfirmed)) {
      beginRound();
    }
    for (Progress follower : followers.all()) {
      follower.sentHeartbeat();
      resend(follower);
    }
    heartbeat.restart(interval);
  }

  /** Resends from the follower's next index, assuming that the batches in flight are lost. */
  private void resend(Progress follower) {
    follower.resetInFlight();
    sendNext(follower);
    if (canTakeMore(follower)) {
      sentIndex = NEVER;
    }
  }

  /** Sends the next chunk or batch, or else a heartbeat. Returns whether it sent any data. */
  private boolean sendNext(Progress follower) {
    return (follower.snapshot() != null || isBehindLog(follower))
        ? sendSnapshotChunk(follower)
        : sendBatch(follower);
  }

  private boolean isBehindLog(Progress follower) {
    return rules.needsSnapshot(follower.nextIndex(), log.snapshotIndex());
  }

  private boolean sendBatch(Progress follower) {
    long first = follower.nextUnsent();
    List<Entry> entries = log.from(first, entriesPerAppend);
    if (!entries.isEmpty()) {
      follower.sent(first - 1 + entries.size());
    }
    send(follower, first, entries);
    return !entries.isEmpty();
  }

  private void send(Progress follower, long firstIndex, List<Entry> entries) {
    long previous = rules.previousIndex(firstIndex);
    context.send(
        follower.follower(),
        new AppendEntries(
            state.term(),
            follower.member().disk(),
            previous,
            log.termAt(previous),
            entries,
            state.commitIndex(),
            round));
  }

  /** Sends the next chunk of the snapshot in progress, or starts on the latest snapshot. */
  private boolean sendSnapshotChunk(Progress follower) {
    Snapshot inProgress = follower.snapshot();
    Snapshot snapshot = inProgress == null ? storage.snapshot() : inProgress;
    if (!rules.mayServe(snapshot, state.term())) {
      context.report(new LeftBehind(state.term(), follower.follower(), follower.nextIndex()));
      return false;
    }
    if (inProgress == null) {
      follower.startSnapshot(snapshot);
    }
    List<Item> items = snapshot.items();
    int start = (int) Math.min(follower.offset(), items.size());
    int end = start + Math.min(snapshotChunk, items.size() - start);
    context.send(
        follower.follower(),
        new InstallSnapshot(
            state.term(),
            follower.member().disk(),
            snapshot.lastIndex(),
            snapshot.lastTerm(),
            snapshot.configuration(),
            snapshot.configurationIndex(),
            start,
            items.subList(start, end),
            end == items.size(),
            round));
    return true;
  }
}
