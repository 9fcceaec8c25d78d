package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.raft.ClusterMembership.IndexedConfiguration;
import dev.faultline.protocols.raft.RaftDiagnosticFact.HeededRival;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.raft.RaftMessage.PreVote;
import dev.faultline.protocols.raft.RaftMessage.RequestPreVote;
import dev.faultline.protocols.raft.RaftMessage.RequestVote;
import dev.faultline.protocols.raft.RaftMessage.Superseded;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.replicated.LeaderContactTracker;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Leader election, as candidate and as voter (sections 5.2 and 5.4.1), with optional pre-vote
 * (dissertation, section 9.6).
 */
final class Election {
  private final Context<RaftMessage> context;
  private final ClusterMembership cluster;
  private final RaftRules rules;
  private final DurationRange timeout;
  private final boolean usesPreVote;
  private final boolean stickyLeader;
  private final Storage storage;
  private final ServerState state;
  private final LeaderContactTracker<Long> sightings;
  private final Runnable onElected;
  private final Timer timer;
  private final List<NodeId> votes = new ArrayList<>();

  Election(
      Context<RaftMessage> context,
      ClusterMembership cluster,
      RaftRules rules,
      RaftConfig config,
      Storage storage,
      ServerState state,
      Runnable onElected) {
    this.context = context;
    this.cluster = cluster;
    this.rules = rules;
    this.timeout = config.electionTimeout();
    this.usesPreVote = rules.asksFirst(config);
    this.stickyLeader = config.elections().heedsLeader();
    this.storage = storage;
    this.state = state;
    this.sightings =
        new LeaderContactTracker<>(context, rules.leases(), config.elections().leases());
    this.onElected = onElected;
    this.timer = context.timer("election timeout", this::onElectionTimeout);
  }

  /** Starts the election timer after a server start or restart. */
  void start() {
    sightings.start();
    resetTimer();
  }

  void resetTimer() {
    timer.restart(timeout.draw(context.random().nextLong()));
  }

  /** Records contact with the current leader and resets the election timer. */
  void recordLeaderContact() {
    sightings.add(state.term());
    resetTimer();
  }

  /** Stops the election timer because this server has become leader. */
  void stopTimer() {
    timer.cancel();
  }

  private void onElectionTimeout() {
    if (!cluster.mayCampaign(state.commitIndex())) {
      state.become(Role.FOLLOWER, null);
      return;
    }
    if (usesPreVote) {
      startPreVote();
    } else {
      campaign(false);
    }
  }

  /** Handles TimeoutNow: campaigns at once for a leadership transfer (dissertation, 3.10). */
  void campaignNow(long term) {
    if (isIn(Role.FOLLOWER, term) && cluster.mayCampaign(state.commitIndex())) {
      campaign(true);
    }
  }

  // Candidate side.

  /** Starts a pre-vote: asks whether a majority would vote, without raising the term. */
  private void startPreVote() {
    long term = state.term();
    state.become(Role.PRE_CANDIDATE, null);
    votes.clear();
    context.report(new BecamePreCandidate(term));
    resetTimer();
    rules.whenDurable(storage, () -> askForPreVotes(term));
  }

  private void askForPreVotes(long term) {
    if (!isIn(Role.PRE_CANDIDATE, term)) {
      return;
    }
    RaftLog log = storage.log();
    sendToVoters(disk -> new RequestPreVote(term, disk, log.lastIndex(), log.lastTerm()));
    countPreVote(context.self());
  }

  /** Handles a pre-vote response whose term is not newer than this server's. */
  void receive(NodeId voter, PreVote vote) {
    if (vote.granted() && isIn(Role.PRE_CANDIDATE, vote.term())) {
      countPreVote(voter);
    }
  }

  private void countPreVote(NodeId voter) {
    if (hasMajorityWith(voter)) {
      campaign(false);
    }
  }

  /** Starts an election in a new term. */
  private void campaign(boolean transfer) {
    long term = state.term() + 1;
    state.voteIn(term, context.self());
    state.become(Role.CANDIDATE, null);
    votes.clear();
    context.report(new BecameCandidate(term));
    resetTimer();
    rules.whenCandidacyDurable(storage, () -> askForVotes(term, transfer));
  }

  private void askForVotes(long term, boolean transfer) {
    if (!isIn(Role.CANDIDATE, term)) {
      return;
    }
    RaftLog log = storage.log();
    sendToVoters(disk -> new RequestVote(term, disk, log.lastIndex(), log.lastTerm(), transfer));
    context.report(new Voted(term, context.self()));
    countVote(context.self());
  }

  void receive(NodeId voter, Vote vote) {
    if (state.role() == Role.CANDIDATE
        && vote.granted()
        && rules.mayCountVote(vote.term(), state.term())) {
      countVote(voter);
    }
  }

  private void countVote(NodeId voter) {
    if (hasMajorityWith(voter)) {
      onElected.run();
    }
  }

  private boolean hasMajorityWith(NodeId voter) {
    if (rules.isFirstVote(votes, voter)) {
      votes.add(voter);
    }
    return cluster.isMajority(votes);
  }

  /**
   * Sends a vote or pre-vote request to the other voters. Learners are not asked, since their votes
   * would not count (dissertation, section 4.2.1).
   */
  private void sendToVoters(LongFunction<RaftMessage> requestToDisk) {
    for (Member peer : cluster.peers()) {
      if (cluster.configuration().isVoter(peer)) {
        context.send(peer.server(), requestToDisk.apply(peer.disk()));
      }
    }
  }

  private boolean isIn(Role role, long term) {
    return state.role() == role && state.term() == term;
  }

  // Voter side.

  /** Sends the committed configuration to a candidate that is not a member of it. */
  void notifyIfRemoved(NodeId candidate) {
    IndexedConfiguration members = cluster.at(state.commitIndex());
    boolean isKnown = !members.configuration().voters().isEmpty();
    if (isKnown && members.configuration().member(candidate).isEmpty()) {
      long term = state.term();
      Superseded notice = new Superseded(term, members.configuration(), members.index());
      rules.whenDurable(storage, () -> context.send(candidate, notice));
    }
  }

  /**
   * Returns whether to ignore a vote request without even adopting its term (dissertation, 4.2.3).
   */
  boolean ignores(NodeId candidate, RequestVote request) {
    boolean ignored = rules.ignoresCandidate(hearsLeaderAgainst(candidate), request.transfer());
    if (!ignored && hasActiveLeader() && isStickyAgainst(candidate)) {
      context.report(new HeededRival(state.term(), candidate, request.transfer()));
    }
    return ignored;
  }

  private boolean hasActiveLeader() {
    return state.leads() || sightings.areRecent();
  }

  /**
   * Returns whether leader stickiness applies to a candidate. With pre-vote, check-quorum or leases
   * it applies to all, and otherwise only to non-voters, such as removed servers (section 6, end).
   */
  private boolean isStickyAgainst(NodeId candidate) {
    return stickyLeader || !cluster.configuration().hasVoter(candidate);
  }

  private boolean hearsLeaderAgainst(NodeId candidate) {
    return isStickyAgainst(candidate)
        && ((state.leads() && rules.hearsItself()) || sightings.areRecent());
  }

  /** Answers a pre-vote request. The response is not binding (dissertation, 9.6). */
  void answer(NodeId candidate, RequestPreVote request) {
    long term = state.term();
    boolean granted =
        rules.mayGrantPreVote(request.term(), term)
            && !rules.ignoresCandidate(hearsLeaderAgainst(candidate), false)
            && isUpToDate(request.lastLogIndex(), request.lastLogTerm());
    PreVote answer = new PreVote(granted ? request.term() : term, granted);
    rules.whenDurable(storage, () -> context.send(candidate, answer));
  }

  /** Handles RequestVote (figure 2). The request's term is not newer than this server's. */
  void answer(NodeId candidate, RequestVote request) {
    long term = state.term();
    if (!mayVoteFor(candidate, request)) {
      rules.whenDurable(storage, () -> context.send(candidate, new Vote(term, false)));
      maybeResetTimer(false);
      return;
    }
    if (state.votedFor().isEmpty()) {
      state.voteIn(term, candidate);
    }
    maybeResetTimer(true);
    rules.whenDurable(storage, () -> giveVote(term, candidate));
  }

  private void maybeResetTimer(boolean granted) {
    if (rules.restartsTimeout(granted)) {
      resetTimer();
    }
  }

  private boolean mayVoteFor(NodeId candidate, RequestVote request) {
    return !rules.isOutdated(request.term(), state.term())
        && rules.mayGrantVote(state.votedFor(), candidate)
        && isUpToDate(request.lastLogIndex(), request.lastLogTerm());
  }

  private boolean isUpToDate(long lastLogIndex, long lastLogTerm) {
    RaftLog log = storage.log();
    return rules.isUpToDate(lastLogIndex, lastLogTerm, log.lastIndex(), log.lastTerm());
  }

  private void giveVote(long term, NodeId candidate) {
    context.report(new Voted(term, candidate));
    context.send(candidate, new Vote(term, true));
  }
}
