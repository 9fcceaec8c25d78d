package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.Goal.Gone;
import dev.faultline.protocols.raft.Goal.Learning;
import dev.faultline.protocols.raft.Goal.VotersOnly;
import dev.faultline.protocols.raft.Goal.Voting;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftLeaderReads.Read;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.MembersChanged;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.raft.RaftMessage.ToOperator;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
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
  private final Consumer<Configuration> propose;
  private final Runnable stepDown;
  private final Map<Member, LearnerCatchUpTracker> catchUps = new HashMap<>();
  private @Nullable Pending pending;

  /**
   * Whether the pending request was found to be based on the current configuration. This is checked
   * only once per request.
   */
  private boolean begun;

  private boolean awaitsCommit;

  /** The configuration whose voters are being probed for liveness, in round {@code probe}. */
  private @Nullable Configuration probed;

  private long probe;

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
    this.propose = propose;
    this.stepDown = stepDown;
  }

  /** Resets the state at the start of a term as leader. */
  void start() {
    pending = null;
    catchUps.clear();
    probed = null;
    awaitsCommit = true;
  }

  /** Handles a membership request, which replaces any different pending one. */
  void receive(NodeId operator, ChangeMembers request) {
    if (pending == null || !pending.request().equals(request)) {
      pending = new Pending(operator, request);
      begun = false;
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
    Configuration present = cluster.configuration();
    if (rules.leavesOffice(present.isVoter(cluster.self()))) {
      leave(present);
    } else if (transfer.isInProgress()) {
      return; // the successor would lack the entry (dissertation, section 3.10)
    } else if (present.isJoint()) {
      begin(present.settled());
    } else if (pending != null) {
      advance(pending, present);
    }
  }

  /**
   * Steps down once this leader's removal is committed (dissertation, section 4.2.2). It has just
   * committed that entry, so it responds without confirming its leadership.
   */
  private void leave(Configuration present) {
    if (pending != null && isReached(pending.request().goal(), present)) {
      context.send(pending.operator(), new OrderDone(pending.request().number()));
      pending = null;
    }
    stepDown.run();
  }

  private void advance(Pending wanted, Configuration present) {
    Goal goal = wanted.request().goal();
    if (isReached(goal, present)) {
      answer(wanted, new OrderDone(wanted.request().number()));
      return;
    }
    if (!begun && wanted.request().basis() != cluster.index()) {
      answer(wanted, new MembersChanged(wanted.request().number()));
      return;
    }
    begun = true;
    switch (goal) {
      case Voting(Member member) -> promote(List.of(member), wanted, present);
      case Learning(Member member) -> begin(withLearners(List.of(member), present));
      case Gone(NodeId server) -> remove(server, wanted, present);
      case VotersOnly(List<Member> members) -> promote(members, wanted, present);
    }
  }

  private static boolean isReached(Goal goal, Configuration present) {
    return switch (goal) {
      case Voting(Member member) -> present.voters().contains(member);
      case Learning(Member member) -> present.members().contains(member);
      case Gone(NodeId server) -> present.member(server).isEmpty();
      case VotersOnly(List<Member> members) ->
          present.voters().size() == members.size() && present.voters().containsAll(members);
    };
  }

  /** Adds new voters as learners first, so that they delay no commit (dissertation, 4.2.1). */
  private void promote(List<Member> members, Pending wanted, Configuration present) {
    List<Member> unknown =
        members.stream().filter(member -> !present.members().contains(member)).toList();
    if (!unknown.isEmpty()) {
      begin(withLearners(unknown, present));
      return;
    }
    List<Member> learners = members.stream().filter(present.learners()::contains).toList();
    Optional<Member> tooSlow =
        learners.stream()
            .filter(learner -> catchUpState(learner) == LearnerCatchUpTracker.State.TOO_SLOW)
            .findFirst();
    if (tooSlow.isPresent()) {
      refuse(wanted, tooSlow.get().server() + " does not keep up with the log");
    } else if (learners.stream().allMatch(this::mayLetVote)) {
      proposeIfReachable(
          wanted.request().goal() instanceof VotersOnly
              ? towards(members, present)
              : present.promoting(learners.get(0)));
    }
  }

  private boolean mayLetVote(Member learner) {
    return rules.mayLetVote(catchUpState(learner) == LearnerCatchUpTracker.State.CAUGHT_UP);
  }

  private Configuration towards(List<Member> voters, Configuration present) {
    Configuration joint = present.jointWith(voters);
    return rules.changesJointly() ? joint : joint.settled();
  }

  /** Adds learners, but first removes a server that is still a member under an old disk ID. */
  private static Configuration withLearners(List<Member> members, Configuration present) {
    for (Member member : members) {
      if (present.member(member.server()).isPresent()) {
        return present.without(member.server());
      }
    }
    return present.withLearners(members);
  }

  private LearnerCatchUpTracker.State catchUpState(Member learner) {
    LearnerCatchUpTracker catchUp =
        catchUps.computeIfAbsent(
            learner,
            key -> new LearnerCatchUpTracker(maxRoundNanos, log.lastIndex(), context.nanoTime()));
    return catchUp.reached(
        replication.matchIndex(learner.server()), log.lastIndex(), context.nanoTime());
  }

  private void remove(NodeId server, Pending wanted, Configuration present) {
    Configuration without = present.without(server);
    if (without.voters().isEmpty()) {
      refuse(wanted, server + " is the last voter");
    } else {
      proposeIfReachable(without);
    }
  }

  /**
   * Proposes a configuration once a majority of its voters has answered a heartbeat round.
   * Otherwise the cluster could be stuck, unable to commit it (etcd, {@code
   * --strict-reconfig-check}).
   */
  private void proposeIfReachable(Configuration next) {
    if (!next.equals(probed)) {
      probed = next;
      probe = replication.startRound();
    }
    if (replication.isConfirmedBy(next.voters(), probe)) {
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
