package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.RaftFact.AddGivenUp;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftLeaderReads.Read;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.MembersChanged;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.raft.RaftMessage.ToOperator;
import dev.faultline.protocols.raft.TargetMembership.Gone;
import dev.faultline.protocols.raft.TargetMembership.Learning;
import dev.faultline.protocols.raft.TargetMembership.VotersOnly;
import dev.faultline.protocols.raft.TargetMembership.Voting;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.protocols.replicated.SilenceLimit;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves the cluster toward a requested membership, one configuration at a time (dissertation,
 * chapter 4). A single server is added or removed with one configuration; any other change uses
 * joint consensus (paper, section 6).
 */
final class MembershipChange {
  private final Context<RaftMessage> context;
  private final ClusterMembership cluster;
  private final RaftRules rules;
  private final RaftLog log;
  private final ServerState state;
  private final Replication replication;
  private final RaftLeaderReads reads;
  private final LeadershipTransfer transfer;
  private final long maxRoundNanos;
  private final SilenceLimit maxSilence;
  private final Consumer<Configuration> propose;
  private final Runnable stepDown;
  private final Map<Member, LearnerCatchUpTracker> catchUps = new HashMap<>();
  private @Nullable Pending pending;

  /** The latest refusal for silence. A retry gets it again, and must not restart the change. */
  private @Nullable OrderRefused aborted;

  /**
   * Whether the pending request's base configuration was checked; that happens once per request.
   */
  private boolean basisChecked;

  private boolean awaitsCommit;

  /** The next configuration, while its voters are probed for liveness in {@link #probeRound}. */
  private @Nullable Configuration probed;

  private long probeRound;

  private record Pending(NodeId operator, ChangeMembers request) {}

  /**
   * @param propose appends a configuration to this leader's log
   * @param stepDown called when this leader is no longer a voter
   */
  MembershipChange(
      Context<RaftMessage> context,
      ClusterMembership cluster,
      RaftRules rules,
      RaftConfig config,
      RaftLog log,
      ServerState state,
      Replication replication,
      RaftLeaderReads reads,
      LeadershipTransfer transfer,
      Consumer<Configuration> propose,
      Runnable stepDown) {
    this.context = context;
    this.cluster = cluster;
    this.rules = rules;
    this.log = log;
    this.state = state;
    this.replication = replication;
    this.reads = reads;
    this.transfer = transfer;
    this.maxRoundNanos = config.electionTimeout().min().toNanos();
    this.maxSilence = SilenceLimit.of(config.electionTimeout().max());
    this.propose = propose;
    this.stepDown = stepDown;
  }

  /** Resets the state at the start of a term as leader. */
  void start() {
    pending = null;
    aborted = null;
    catchUps.clear();
    probed = null;
    awaitsCommit = true;
  }

  /** Handles a membership request, which replaces any different pending one. */
  void receive(NodeId operator, ChangeMembers request) {
    if (aborted != null && aborted.number() == request.number()) {
      answer(new Pending(operator, request), aborted);
      return;
    }
    if (pending == null || !pending.request().equals(request)) {
      pending = new Pending(operator, request);
      basisChecked = false;
      probed = null;
      catchUps.clear();
    }
    proceed();
  }

  /** Takes the next step if it is allowed. Call after any state change while leading. */
  void proceed() {
    if (!awaitsCommit && pending == null) {
      return;
    }
    boolean committed = cluster.newestIndex() <= state.commitIndex();
    boolean ownTerm = log.termAt(state.commitIndex()) == state.term();
    if (!rules.mayChangeMembers(committed, ownTerm)) {
      return;
    }
    if (awaitsCommit) {
      awaitsCommit = false;
      replication.releaseRemoved(cluster.index());
    }
    Configuration current = cluster.configuration();
    if (rules.leavesOffice(current.isVoter(cluster.self()))) {
      leave(current);
    } else if (transfer.isInProgress()) {
      return; // the successor would lack the entry (dissertation, section 3.10)
    } else if (current.isJoint()) {
      begin(current.settled());
    } else if (pending != null) {
      advance(pending, current);
    }
  }

  /**
   * Steps down once this leader's removal is committed (dissertation, section 4.2.2). The response
   * needs no leadership confirmation, because the commit just gave one.
   */
  private void leave(Configuration current) {
    if (pending != null && isReached(pending.request().goal(), current)) {
      context.send(pending.operator(), new OrderDone(pending.request().number()));
      pending = null;
    }
    stepDown.run();
  }

  private void advance(Pending wanted, Configuration current) {
    TargetMembership goal = wanted.request().goal();
    if (isReached(goal, current)) {
      answer(wanted, new OrderDone(wanted.request().number()));
      return;
    }
    if (!basisChecked && wanted.request().basis() != cluster.index()) {
      answer(wanted, new MembersChanged(wanted.request().number()));
      return;
    }
    basisChecked = true;
    switch (goal) {
      case Voting(Member member) -> promote(List.of(member), wanted, current);
      case Learning(Member member) -> begin(withLearners(List.of(member), current));
      case Gone(NodeId server) -> remove(server, wanted, current);
      case VotersOnly(List<Member> members) -> promote(members, wanted, current);
    }
  }

  private static boolean isReached(TargetMembership goal, Configuration current) {
    return switch (goal) {
      case Voting(Member member) -> current.voters().contains(member);
      case Learning(Member member) -> current.members().contains(member);
      case Gone(NodeId server) -> current.member(server).isEmpty();
      case VotersOnly(List<Member> members) ->
          current.voters().size() == members.size() && current.voters().containsAll(members);
    };
  }

  /** Adds new voters as learners first, so that they delay no commit (dissertation, 4.2.1). */
  private void promote(List<Member> members, Pending wanted, Configuration current) {
    List<Member> unknown =
        members.stream().filter(member -> !current.members().contains(member)).toList();
    if (!unknown.isEmpty()) {
      begin(withLearners(unknown, current));
      return;
    }
    List<Member> learners = members.stream().filter(current.learners()::contains).toList();
    Optional<Member> tooSlow =
        learners.stream()
            .filter(learner -> catchUpState(learner) == LearnerCatchUpTracker.State.TOO_SLOW)
            .findFirst();
    Optional<NodeId> silent =
        learners.stream().map(Member::server).filter(this::isSilent).findFirst();
    if (tooSlow.isPresent()) {
      refuse(wanted, tooSlow.get().server() + " does not keep up with the log");
    } else if (silent.isPresent()) {
      abort(wanted, silent.get());
    } else if (learners.stream().allMatch(this::mayLetVote)) {
      proposeIfReachable(
          wanted.request().goal() instanceof VotersOnly
              ? towards(members, current)
              : current.promoting(learners.get(0)));
    }
  }

  private boolean isSilent(NodeId learner) {
    return maxSilence.isReachedBy(replication.silence(learner));
  }

  private void abort(Pending wanted, NodeId learner) {
    context.report(new AddGivenUp(learner));
    String why = learner + " did not answer the leader for " + Durations.format(maxSilence.limit());
    aborted = new OrderRefused(wanted.request().number(), why + " and remains a learner");
    answer(wanted, aborted);
  }

  private boolean mayLetVote(Member learner) {
    return rules.mayLetVote(catchUpState(learner) == LearnerCatchUpTracker.State.CAUGHT_UP);
  }

  private Configuration towards(List<Member> voters, Configuration current) {
    Configuration joint = current.jointWith(voters);
    return rules.changesJointly() ? joint : joint.settled();
  }

  /**
   * Returns a configuration with these learners added. If one of their servers is still a member
   * under an old disk ID, returns a configuration without that member instead.
   */
  private static Configuration withLearners(List<Member> members, Configuration current) {
    for (Member member : members) {
      if (current.member(member.server()).isPresent()) {
        return current.without(member.server());
      }
    }
    return current.withLearners(members);
  }

  private LearnerCatchUpTracker.State catchUpState(Member learner) {
    LearnerCatchUpTracker catchUp = catchUps.computeIfAbsent(learner, this::startCatchUp);
    return catchUp.reached(
        replication.matchIndex(learner.server()), log.lastIndex(), context.nanoTime());
  }

  /** Earlier silence does not count, because the learner may have just come back. */
  private LearnerCatchUpTracker startCatchUp(Member learner) {
    replication.resetSilence(learner.server());
    return new LearnerCatchUpTracker(maxRoundNanos, log.lastIndex(), context.nanoTime());
  }

  private void remove(NodeId server, Pending wanted, Configuration current) {
    Configuration without = current.without(server);
    if (without.voters().isEmpty()) {
      refuse(wanted, server + " is the last voter");
    } else {
      proposeIfReachable(without);
    }
  }

  /**
   * Proposes a configuration once a majority of its voters has answered a heartbeat round.
   * Otherwise the cluster could be stuck, unable to commit it.
   */
  private void proposeIfReachable(Configuration next) {
    if (!next.equals(probed)) {
      probed = next;
      probeRound = replication.startRound();
    }
    if (replication.isConfirmedBy(next.voters(), probeRound)) {
      probed = null;
      begin(next);
    }
  }

  private void begin(Configuration next) {
    awaitsCommit = true;
    for (Member voter : next.voters()) {
      if (catchUps.remove(voter) != null) {
        context.report(new CaughtUp(state.term(), voter.server()));
      }
    }
    catchUps.keySet().retainAll(next.learners());
    propose.accept(next);
  }

  private void refuse(Pending wanted, String rule) {
    answer(wanted, new OrderRefused(wanted.request().number(), rule));
  }

  /** Sends the final response after confirming that this server is still leader. */
  private void answer(Pending wanted, ToOperator answer) {
    pending = null;
    reads.add(new Read.OfOperator(() -> context.send(wanted.operator(), answer)));
  }
}
