package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.Goal.Gone;
import dev.faultline.protocols.raft.Goal.Learning;
import dev.faultline.protocols.raft.Goal.VotersOnly;
import dev.faultline.protocols.raft.Goal.Voting;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.MembersChanged;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.raft.RaftMessage.ToOperator;
import dev.faultline.protocols.raft.Reads.Read;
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
 * A leader's way from the members that there are to those that an operator wants, one configuration
 * at a time: dissertation, chapter 4. Single servers come and go with a configuration each; any
 * other change passes through joint consensus (paper, section 6).
 */
final class MembershipChange {
  private final Context<RaftMessage> context;
  private final Cluster cluster;
  private final RaftRules rules;
  private final RaftLog log;
  private final ServerState state;
  private final Replication replication;
  private final Reads reads;
  private final Transfer transfer;
  private final long shortRound;
  private final Consumer<Configuration> propose;
  private final Runnable stepDown;
  private final Map<Member, CatchUp> catchUps = new HashMap<>();
  private @Nullable Pending pending;

  /**
   * Did what is wanted go by the members that there were? From then on this server changes them.
   */
  private boolean begun;

  private boolean awaitsCommit;

  /** The configuration whose voters are asked whether they are there, and the round that asks. */
  private @Nullable Configuration probed;

  private long probe;

  private record Pending(NodeId operator, ChangeMembers request) {}

  /**
   * @param propose puts a configuration into the log of this server, which leads
   * @param stepDown called when this leader is no member any more
   */
  MembershipChange(
      Context<RaftMessage> context,
      Cluster cluster,
      RaftRules rules,
      RaftConfig config,
      RaftLog log,
      ServerState state,
      Replication replication,
      Reads reads,
      Transfer transfer,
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
    this.shortRound = config.electionTimeout().min().toNanos();
    this.propose = propose;
    this.stepDown = stepDown;
  }

  /** A term as leader begins. */
  void start() {
    pending = null;
    catchUps.clear();
    probed = null;
    awaitsCommit = true;
  }

  /** An operator wants something; what was wanted before is given up. */
  void receive(NodeId operator, ChangeMembers request) {
    if (pending == null || !pending.request().equals(request)) {
      pending = new Pending(operator, request);
      begun = false;
      probed = null;
      catchUps.clear();
    }
    proceed();
  }

  /** Takes the next step, if it may be taken; call it after any news while this server leads. */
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
    } else if (transfer.isUnderWay()) {
      return; // the successor would lack the entry (dissertation, section 3.10)
    } else if (present.isJoint()) {
      begin(present.settled());
    } else if (pending != null) {
      pursue(pending, present);
    }
  }

  /**
   * A leader that is no member any more has nothing left to do (dissertation, section 4.2.2). That
   * its going is committed is news of this moment, and needs nobody's confirmation.
   */
  private void leave(Configuration present) {
    if (pending != null && isReached(pending.request().goal(), present)) {
      context.send(pending.operator(), new OrderDone(pending.request().number()));
      pending = null;
    }
    stepDown.run();
  }

  private void pursue(Pending wanted, Configuration present) {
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
      case Voting(Member member) -> letVote(List.of(member), wanted, present);
      case Learning(Member member) -> begin(withLearners(List.of(member), present));
      case Gone(NodeId server) -> remove(server, wanted, present);
      case VotersOnly(List<Member> members) -> letVote(members, wanted, present);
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

  /** New voters learn first, so that nobody has to wait for them (dissertation, section 4.2.1). */
  private void letVote(List<Member> members, Pending wanted, Configuration present) {
    List<Member> unknown =
        members.stream().filter(member -> !present.members().contains(member)).toList();
    if (!unknown.isEmpty()) {
      begin(withLearners(unknown, present));
      return;
    }
    List<Member> learners = members.stream().filter(present.learners()::contains).toList();
    Optional<Member> tooSlow =
        learners.stream().filter(learner -> stand(learner) == CatchUp.State.TOO_SLOW).findFirst();
    if (tooSlow.isPresent()) {
      refuse(wanted, tooSlow.get().server() + " does not keep up with the log");
    } else if (learners.stream().allMatch(this::mayLetVote)) {
      beginIfReached(
          wanted.request().goal() instanceof VotersOnly
              ? towards(members, present)
              : present.promoting(learners.get(0)));
    }
  }

  private boolean mayLetVote(Member learner) {
    return rules.mayLetVote(stand(learner) == CatchUp.State.CAUGHT_UP);
  }

  private Configuration towards(List<Member> voters, Configuration present) {
    Configuration joint = present.jointWith(voters);
    return rules.changesJointly() ? joint : joint.settled();
  }

  /** A server that has another disk by now is another member: the earlier one goes first. */
  private static Configuration withLearners(List<Member> members, Configuration present) {
    for (Member member : members) {
      if (present.member(member.server()).isPresent()) {
        return present.without(member.server());
      }
    }
    return present.withLearners(members);
  }

  private CatchUp.State stand(Member learner) {
    CatchUp catchUp =
        catchUps.computeIfAbsent(
            learner, key -> new CatchUp(shortRound, log.lastIndex(), context.nanoTime()));
    return catchUp.reached(
        replication.matchIndex(learner.server()), log.lastIndex(), context.nanoTime());
  }

  private void remove(NodeId server, Pending wanted, Configuration present) {
    Configuration without = present.without(server);
    if (without.voters().isEmpty()) {
      refuse(wanted, server + " is the last voter");
    } else {
      beginIfReached(without);
    }
  }

  /**
   * Begins as soon as a majority of the voters to be has answered a round of heartbeats: members
   * that cannot commit their own configuration would be stuck in it (etcd, {@code
   * --strict-reconfig-check}).
   */
  private void beginIfReached(Configuration next) {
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

  /** Answers for good, once it is sure that no newer leader knows better. */
  private void answer(Pending wanted, ToOperator answer) {
    pending = null;
    reads.add(new Read.OfOperator(() -> context.send(wanted.operator(), answer)));
  }
}
