package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.raft.RaftConduct.LeftBehind;
import dev.faultline.protocols.raft.RaftConduct.ReadByLateLease;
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
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.List;

/**
 * A leader's side of log replication: section 5.3.
 *
 * <p>A follower has at most so many batches of new entries under way. It gets the next as soon as
 * it has answered one, and all of them again from the next heartbeat on if it has not. A follower
 * that needs entries from before the log's start gets the snapshot first (section 7).
 */
final class Replication implements LeaderReads.Leadership {
  /** No log is longer, and adding this to a place in the log does not overflow. */
  private static final int MOST_ENTRIES = Integer.MAX_VALUE / 2;

  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final Storage storage;
  private final RaftLog log;
  private final ServerState state;
  private final Duration interval;
  private final int entriesPerAppend;
  private final int snapshotChunk;
  private final Timer heartbeat;
  private final Followers followers;
  private final Lease lease;
  private long round;

  /** Followers that are no members, and answer this round or a later one, know. */
  private long farewell = Long.MAX_VALUE;

  private long farewellIndex;

  /** When the farewell ends, on this server's own clock. */
  private long farewellEnds;

  private final long farewellLasts;

  Replication(
      Context<RaftMessage> context,
      Cluster cluster,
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
    this.entriesPerAppend =
        context.semantics().isAtLeast(Semantics.V3)
            ? Math.min(config.entriesPerAppend(), MOST_ENTRIES)
            : config.entriesPerAppend();
    this.snapshotChunk = config.snapshotChunk();
    this.farewellLasts = config.electionTimeout().max().toNanos();
    this.heartbeat = context.timer("heartbeat", this::beat);
    this.followers = new Followers(cluster, rules, config.pipeline());
    this.lease =
        new Lease(
            context,
            rules.leases(),
            config.elections().leases(),
            () -> context.report(new ReadByLease(state.term())),
            (age, handedOver) ->
                context.report(new ReadByLateLease(state.term(), age, handedOver)));
  }

  /** Starts a term as leader; nothing is known of the followers. */
  void start() {
    round = 0;
    lease.start();
    followers.start(log.lastIndex());
    farewell = Long.MAX_VALUE;
    heartbeat.restart(interval);
  }

  void stop() {
    heartbeat.cancel();
  }

  /** Goes by another configuration from now on. */
  void adoptMembers() {
    round++;
    followers.adopt(log.lastIndex(), round);
    farewell = Long.MAX_VALUE;
  }

  /**
   * A configuration is committed: those that it left out are told, and sent nothing more once they
   * know or an election timeout is over.
   *
   * @param index of the configuration
   */
  void releaseRemoved(long index) {
    if (!followers.includeRemoved()) {
      return;
    }
    round++;
    farewell = round;
    farewellIndex = index;
    farewellEnds = context.nanoTime() + farewellLasts;
    for (Progress follower : followers.all()) {
      if (!follower.isMember() && !follower.isBusy()) {
        sendBatch(follower);
      }
    }
  }

  /** How far a follower's log is known to be the same as this server's, durably. */
  long matchIndex(NodeId server) {
    Progress follower = followers.get(server);
    return follower == null ? 0 : follower.matchIndex();
  }

  /** Sends new entries to every follower that can take more. */
  void sendNewEntries() {
    for (Progress follower : followers.all()) {
      boolean sends = true;
      while (sends && !follower.isBusy() && follower.nextUnsent() <= log.lastIndex()) {
        sends = sendNext(follower);
      }
    }
  }

  @Override
  public long startRound() {
    beginRound();
    for (Progress follower : followers.all()) {
      if (follower.hasUnderWay() && follower.snapshot() == null) {
        send(follower, follower.nextIndex(), List.of());
      } else {
        sendAgain(follower);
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

  /** Another server was told to take the lead at once. */
  void handOver() {
    lease.handOver();
  }

  /** Did a majority, this server included, confirm a round or a later one? */
  @Override
  public boolean isConfirmed(long confirmedRound) {
    return followers.haveConfirmed(confirmedRound);
  }

  /** Did a majority of these confirm a round or a later one? */
  boolean isConfirmedBy(List<Member> voters, long confirmedRound) {
    return followers.haveConfirmed(voters, confirmedRound);
  }

  /** Does it lead on, by who has answered since this was last asked? */
  boolean mayStayLeader() {
    boolean heardMajority = followers.takeHeard();
    if (!heardMajority) {
      context.report(new LostQuorum(state.term()));
    }
    return rules.mayStayLeader(heardMajority);
  }

  /** A follower agrees up to an index. */
  void receive(NodeId from, AppendAccepted answer) {
    Progress follower = followers.get(from);
    if (follower == null || !follower.answers(answer.round())) {
      return;
    }
    follower.answered(answer.round());
    long match = rules.raiseMatch(follower.matchIndex(), answer.matchIndex());
    if (match != follower.matchIndex() && follower.isMember()) {
      context.report(new Matched(state.term(), from, match));
    }
    follower.matched(match);
    if (!follower.isMember() && knowsFarewell(answer)) {
      followers.release(follower);
    }
  }

  /** A request without the configuration's entry tells nobody that this is committed. */
  private boolean knowsFarewell(AppendAccepted answer) {
    return answer.round() >= farewell && answer.matchIndex() >= farewellIndex;
  }

  /** A follower's log differs: go back and try again (section 5.3). */
  void receive(NodeId from, AppendRejected answer) {
    Progress follower = followers.get(from);
    if (follower == null || !follower.answers(answer.round())) {
      return;
    }
    follower.answered(answer.round());
    if (follower.retryFrom(earlierIndex(answer))) {
      sendAgain(follower);
    } else if (follower.overtook(answer.previousIndex())) {
      sendNext(follower);
    }
  }

  /** A follower needs the next piece of a snapshot. */
  void receive(NodeId from, SnapshotWanted answer) {
    Progress follower = followers.get(from);
    if (follower == null || !follower.answers(answer.round())) {
      return;
    }
    follower.answered(answer.round());
    if (follower.goOn(answer.lastIndex(), answer.offset())) {
      sendAgain(follower);
    }
  }

  /** Skips all of a conflicting term at once: at most one more try per term (section 5.3, end). */
  private long earlierIndex(AppendRejected answer) {
    if (answer.conflictTerm() == 0) {
      return answer.firstIndex();
    }
    long last = log.lastIndexNotNewer(answer.conflictTerm(), answer.previousIndex());
    return log.termAt(last) == answer.conflictTerm()
        ? last + 1
        : Math.min(last + 1, answer.firstIndex());
  }

  /** The highest index that a majority holds on stable storage. */
  long indexOnMajority() {
    return followers.indexOnMajority(rules.ownMatch(log.durableIndex(), log.lastIndex()));
  }

  private void beat() {
    if (farewell != Long.MAX_VALUE && context.nanoTime() - farewellEnds >= 0) {
      followers.releaseRemoved();
      farewell = Long.MAX_VALUE;
    }
    if (lease.wantsRound(followers::haveConfirmed)) {
      beginRound();
    }
    for (Progress follower : followers.all()) {
      sendAgain(follower);
    }
    heartbeat.restart(interval);
  }

  /** Starts from the first entry that the follower may not have: what was sent may be lost. */
  private void sendAgain(Progress follower) {
    follower.nothingUnderWay();
    sendNext(follower);
  }

  /** Sends what comes next: news or, where there are none, a heartbeat; was it news? */
  private boolean sendNext(Progress follower) {
    return (follower.snapshot() != null || isBehindLog(follower))
        ? sendPiece(follower)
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

  /** Sends the snapshot that is on its way already, if there is one, and else the latest. */
  private boolean sendPiece(Progress follower) {
    Snapshot underWay = follower.snapshot();
    Snapshot snapshot = underWay == null ? storage.snapshot() : underWay;
    if (!rules.mayServe(snapshot, state.term())) {
      context.report(new LeftBehind(state.term(), follower.follower(), follower.nextIndex()));
      return false;
    }
    if (underWay == null) {
      follower.begin(snapshot);
    }
    List<Item> items = snapshot.items();
    int start = (int) Math.min(follower.offset(), items.size());
    int end = Math.min(items.size(), start + snapshotChunk);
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
