package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.HeededRival;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameCandidate;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Canvass;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Encouraged;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learned;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.LeaderContactTracker;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leader election: a server starts phase 1 when its election timeout expires (Paxos Made Simple,
 * section 3). With pre-vote it first asks whether a quorum would promise. With pre-vote,
 * check-quorum or leases, a server ignores candidates for the minimum election timeout after it
 * heard from a leader (as in Raft: Ongaro's dissertation, sections 9.6 and 6.2).
 */
final class Election {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final DurationRange timeout;
  private final boolean usesPreVote;
  private final boolean stickyLeader;
  private final Storage storage;
  private final ServerState state;
  private final Configurations configurations;
  private final PreparePhase phaseOne;
  private final LeaderContactTracker<Ballot> sightings;
  private final Runnable onOwnPromise;
  private final Timer timer;
  private @Nullable PreVoteRound preVoteRound;

  private record PreVoteRound(Ballot ballot, Tally tally) {}

  Election(
      Context<MultiPaxosMessage> context,
      MultiPaxosRules rules,
      MultiPaxosConfig config,
      Storage storage,
      ServerState state,
      Configurations configurations,
      PreparePhase phaseOne,
      Runnable onOwnPromise) {
    this.context = context;
    this.rules = rules;
    this.timeout = config.electionTimeout();
    this.usesPreVote = rules.asksFirst(config);
    this.stickyLeader = config.elections().heedsLeader();
    this.storage = storage;
    this.state = state;
    this.configurations = configurations;
    this.phaseOne = phaseOne;
    this.sightings =
        new LeaderContactTracker<>(context, rules.leases(), config.elections().leases());
    this.onOwnPromise = onOwnPromise;
    this.timer = context.timer("election timeout", this::onElectionTimeout);
  }

  /** Starts the election timer after a server start or restart. */
  void start() {
    sightings.start();
    resetTimer();
  }

  /** Resets the election timer and abandons any pre-vote in progress. */
  void resetTimer() {
    preVoteRound = null;
    timer.restart(timeout.draw(context.random().nextLong()));
  }

  /** Records contact with the leader and resets the election timer. */
  void recordLeaderContact() {
    sightings.add(state.ballot());
    resetTimer();
  }

  /** Stops the election timer and any pre-vote, because this server has become leader. */
  void stopTimer() {
    preVoteRound = null;
    timer.cancel();
  }

  private void onElectionTimeout() {
    resetTimer();
    if (!state.isVoter()) {
      notifyVoters();
    } else if (usesPreVote) {
      startPreVote();
    } else {
      campaign(Ballot.NONE);
    }
  }

  /**
   * Sends this server's last chosen slot to the voters, so that they catch up. A non-voter does
   * this when it has no leader: the voters may not know that they were added, if the leader crashed
   * before it told them.
   */
  private void notifyVoters() {
    long chosen = storage.slots().chosen();
    if (chosen > 0) {
      for (NodeId voter : configurations.newest().servers()) {
        context.send(voter, new Learned(Learned.UNASKED, chosen + 1, List.of(), chosen));
      }
    }
  }

  /** Starts an election at once, for a leadership transfer from the leader of this ballot. */
  void campaignNow(Ballot handedOver) {
    if (state.isVoter() && !ignores(state.self(), handedOver)) {
      resetTimer();
      campaign(handedOver);
    }
  }

  // Candidate side.

  private void startPreVote() {
    long next = storage.slots().chosen() + 1;
    Ballot ballot = state.next();
    preVoteRound = new PreVoteRound(ballot, configurations.at(next).tally(Phase.PREPARE));
    count(preVoteRound, state.member());
    for (Member member : configurations.at(next).configuration().voters()) {
      if (!member.equals(state.member())) {
        context.send(member.server(), new Canvass(member.disk(), ballot));
      }
    }
  }

  void receive(Member voter, Encouraged answer) {
    state.observeBallot(answer.promised());
    if (preVoteRound != null && answer.granted() && answer.ballot().equals(preVoteRound.ballot())) {
      count(preVoteRound, voter);
    }
  }

  private void count(PreVoteRound current, Member voter) {
    current.tally().add(voter);
    if (current.tally().isQuorum()) {
      campaign(Ballot.NONE);
    }
  }

  private void campaign(Ballot handedOver) {
    preVoteRound = null;
    phaseOne.reset();
    Ballot ballot = state.next();
    storage.promise(ballot);
    state.become(Role.CANDIDATE, ballot, null);
    context.report(new BecameCandidate(ballot));
    rules.whenDurable(storage, () -> begin(ballot, handedOver));
  }

  private void begin(Ballot ballot, Ballot handedOver) {
    if (state.isCandidateUnder(ballot)) {
      phaseOne.begin(ballot, handedOver);
      onOwnPromise.run();
    }
  }

  // Voter side.

  /**
   * Returns whether to ignore a candidate's request because this server has a live leader.
   *
   * @param endorsedBy the ballot of the leader that transfers leadership to the candidate, or
   *     {@link Ballot#NONE}
   */
  boolean ignores(NodeId candidate, Ballot endorsedBy) {
    boolean hearsOther = hearsOtherLeader(candidate, endorsedBy);
    boolean ignored = rules.ignoresCandidate(hearsOther);
    if (hearsOther && !ignored) {
      context.report(new HeededRival(state.ballot(), candidate));
    }
    return ignored;
  }

  /**
   * Returns whether this server is, or recently heard from, a leader other than {@code endorsedBy}.
   * Against a candidate that is a voter this counts only with sticky leaders. Against a non-voter,
   * such as a removed server, it always counts.
   */
  private boolean hearsOtherLeader(NodeId candidate, Ballot endorsedBy) {
    long next = storage.slots().chosen() + 1;
    boolean isSticky = stickyLeader || !configurations.hasVoterFrom(next, candidate);
    boolean leads = state.leads() && !state.ballot().equals(endorsedBy);
    return isSticky && (leads || sightings.areRecentOfOthers(endorsedBy));
  }

  /**
   * Sends the last chosen slot to a candidate that is no longer a voter, so that it can catch up
   * and learn of its removal.
   */
  void notifyIfRemoved(NodeId candidate) {
    long chosen = storage.slots().chosen();
    if (!configurations.hasVoterFrom(chosen + 1, candidate)) {
      context.send(candidate, new Learned(Learned.UNASKED, chosen + 1, List.of(), chosen));
    }
  }

  /** Answers a pre-vote request. The response is not a promise. */
  void answer(NodeId candidate, Canvass question) {
    boolean granted =
        rules.mayPromise(storage.promised(), question.ballot()) && !ignores(candidate, Ballot.NONE);
    Encouraged answer =
        new Encouraged(question.disk(), question.ballot(), storage.promised(), granted);
    rules.whenDurable(storage, () -> context.send(candidate, answer));
  }
}
