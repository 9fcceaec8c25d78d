package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.raft.ClusterMembership.IndexedConfiguration;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftUnanswered;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.FoundDamage;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftLeaderReads.Read;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.AppendRejected;
import dev.faultline.protocols.raft.RaftMessage.AskReadIndex;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.FromOperator;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.raft.RaftMessage.Internal;
import dev.faultline.protocols.raft.RaftMessage.PreVote;
import dev.faultline.protocols.raft.RaftMessage.ReadIndex;
import dev.faultline.protocols.raft.RaftMessage.Reply;
import dev.faultline.protocols.raft.RaftMessage.Request;
import dev.faultline.protocols.raft.RaftMessage.RequestPreVote;
import dev.faultline.protocols.raft.RaftMessage.RequestVote;
import dev.faultline.protocols.raft.RaftMessage.SessionRequest;
import dev.faultline.protocols.raft.RaftMessage.SnapshotWanted;
import dev.faultline.protocols.raft.RaftMessage.Superseded;
import dev.faultline.protocols.raft.RaftMessage.TimeoutNow;
import dev.faultline.protocols.raft.RaftMessage.ToOperator;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.FollowerReads;
import dev.faultline.protocols.replicated.KvStore;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.QuorumCheck;
import dev.faultline.protocols.replicated.SessionRateLimiter;
import dev.faultline.protocols.replicated.Sessions;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A Raft server (figure 2 of the paper). This class tracks the role and dispatches each message to
 * a component, such as {@link Election}, {@link Replication}, {@link AppendEntriesReceiver} or
 * {@link CommitApplier}. All components share one {@link RaftRules}.
 */
public final class RaftNode implements LogServer<RaftMessage> {
  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final ClusterMembership cluster;
  private final Storage storage;
  private final ServerState state;
  private final Election election;
  private final AppendEntriesReceiver receiver;
  private final SnapshotReceiver snapshots;
  private final Replication replication;
  private final QuorumCheck quorumCheck;
  private final RaftLeaderReads reads;
  private final FollowerReads<Long, ClientRequest> followerReads;
  private final ClientRequestHandler requests;
  private final CommitApplier commits;
  private final LeadershipTransfer transfer;
  private final MembershipChange change;
  private final AdminHandler administration;
  private final LeaderProgram program;

  /** The number of commands that the {@link LeaderProgram} has proposed in this incarnation. */
  private long ownCommands;

  /** Creates a server whose state machine is a key-value store. */
  public RaftNode(Context<RaftMessage> context, RaftConfig config, RaftRules rules) {
    this(context, config, rules, new KvStore(), LeaderProgram.NONE);
  }

  /**
   * Creates a server with any state machine; {@code program} runs while it is leader. The initial
   * configuration comes from the disk; see {@link Identity#format}.
   */
  public RaftNode(
      Context<RaftMessage> context,
      RaftConfig config,
      RaftRules rules,
      StateMachine<?, ?> stateMachine,
      LeaderProgram program) {
    this.context = context;
    this.rules = rules;
    this.program = program;
    cluster = new ClusterMembership(context.self(), rules, context::report);
    storage = new Storage(context.disk(), cluster, rules, context::report);
    state = new ServerState(storage, cluster);
    RaftLog log = storage.log();
    election = new Election(context, cluster, rules, config, storage, state, this::becomeLeader);
    receiver = new AppendEntriesReceiver(context, rules, storage, state);
    replication = new Replication(context, cluster, rules, config, storage, state);
    quorumCheck =
        new QuorumCheck(
            context,
            rules.checksQuorum(config),
            config.electionTimeout(),
            replication::mayStayLeader,
            this::stepDown);
    transfer = new LeadershipTransfer(context, config, log, state, replication);
    Sessions machine = new Sessions(rules.sessions(), stateMachine);
    SessionRateLimiter sessionLimiter =
        new SessionRateLimiter(context, config.sessions(), config.clientRetry(), machine);
    ClientResponder<RaftMessage> responder =
        new ClientResponder<>(
            context,
            machine,
            sessionLimiter,
            RaftClientCodec::message,
            state::hint,
            Acknowledged::new);
    reads = new RaftLeaderReads(context, rules, log, state, replication, responder);
    followerReads =
        new FollowerReads<>(
            context,
            config.followerReads(),
            config.heartbeat(),
            config.electionTimeout(),
            new RaftFollowerReadAdapter(context, cluster, rules, state, responder));
    requests =
        new ClientRequestHandler(
            responder,
            sessionLimiter,
            log,
            state,
            reads,
            followerReads,
            transfer::isInProgress,
            this::propose);
    commits =
        new CommitApplier(
            context, rules, config.snapshotEvery(), cluster, storage, state, machine, requests);
    snapshots = new SnapshotReceiver(context, rules, storage, state, commits);
    change =
        new MembershipChange(
            context,
            cluster,
            rules,
            config,
            log,
            state,
            replication,
            reads,
            transfer,
            this::adopt,
            this::stepDown);
    administration = new AdminHandler(context, cluster, storage, state, change, transfer, reads);
  }

  @Override
  public void start() {
    try {
      storage.recover(context.random());
    } catch (LostWriteException lost) {
      context.report(new FoundDamage(lost.position()));
      state.become(Role.HALTED, null);
      return;
    }
    RaftLog log = storage.log();
    if (storage.wasBlank()) {
      context.report(new FoundBlankDisk(storage.diskId()));
    }
    context.report(new Recovered(state.term(), state.votedFor(), log.lastIndex(), log.lastTerm()));
    cluster.recovered();
    commits.load(storage.snapshot());
    election.start();
    followerReads.start();
  }

  @Override
  public void receive(NodeId from, RaftMessage message) {
    if (state.role() == Role.HALTED) {
      return;
    }
    switch (message) {
      case Internal internal -> {
        if (admit(from, internal)) {
          receiveInternal(from, internal);
        }
      }
      case ClientRequest request -> requests.receive(request);
      case SessionRequest request -> requests.receive(request);
      case Reply reply -> {} // for clients
      case FromOperator request -> administration.receive(from, request);
      case ToOperator answer -> {} // for the admin client
    }
  }

  /** Returns whether to handle a message. If so, adopts its term if that is newer. */
  private boolean admit(NodeId from, Internal message) {
    if (isNewerTermFromNonMember(from, message)) {
      return false;
    }
    if (message instanceof Request request
        && !rules.isForThisDisk(request.disk(), storage.diskId())) {
      return false;
    }
    if (message instanceof RequestVote || message instanceof RequestPreVote) {
      election.notifyIfRemoved(from);
    }
    if (message.term() < state.term()) {
      return answersStaleTerm(from, message);
    }
    if (message instanceof RequestVote request && election.ignores(from, request)) {
      return false;
    }
    if (!(message instanceof RequestPreVote)) {
      adoptNewerTerm(message.term());
    }
    return true;
  }

  private boolean answersStaleTerm(NodeId from, Internal outdated) {
    boolean responder = rules.answersOldTerm();
    if (!responder && outdated instanceof Request) {
      context.report(new LeftUnanswered(state.term(), from, outdated.term()));
    }
    return responder;
  }

  /**
   * Returns whether a message is a non-member's response with a newer term, which must be dropped.
   * A removed server must not force a term change (dissertation, section 4.2.3), and a server with
   * a blank disk must not adopt a term from a response to its previous incarnation.
   */
  private boolean isNewerTermFromNonMember(NodeId from, Internal message) {
    return message.term() > state.term()
        && !(message instanceof Request)
        && cluster.configuration().member(from).isEmpty();
  }

  private void receiveInternal(NodeId from, Internal message) {
    switch (message) {
      case RequestPreVote request -> election.answer(from, request);
      case PreVote vote -> election.receive(from, vote);
      case RequestVote request -> election.answer(from, request);
      case Vote vote -> election.receive(from, vote);
      case Superseded notice ->
          cluster.recordReported(new IndexedConfiguration(notice.index(), notice.members()));
      case TimeoutNow order -> election.campaignNow(order.term());
      case AppendEntries request -> receiveEntries(from, request);
      case AppendAccepted answer -> {
        if (mayCount(answer.term())) {
          replication.receive(from, answer);
          transfer.proceed();
          maybeCommit();
          sendNewEntriesAfterAnswer(from);
        }
      }
      case AskReadIndex question -> {
        if (state.leads() && cluster.configuration().member(from).isPresent()) {
          reads.add(new Read.OfFollower(from, question.number()));
        }
      }
      case ReadIndex answer ->
          followerReads.receive(answer.term(), answer.number(), answer.index());
      case InstallSnapshot request -> receiveSnapshot(from, request);
      case SnapshotWanted answer -> {
        if (mayCount(answer.term())) {
          replication.receive(from, answer);
          reads.proceed();
        }
      }
      case AppendRejected answer -> {
        if (mayCount(answer.term())) {
          replication.receive(from, answer);
          reads.proceed();
        }
      }
    }
  }

  /** Becomes a follower on seeing a newer term (figure 2, "Rules for Servers, All Servers"). */
  private void adoptNewerTerm(long term) {
    if (rules.entersTerm(term, state.term())) {
      long left = state.term();
      state.enterTerm(term);
      follow(null, left);
    }
  }

  private void receiveEntries(NodeId leader, AppendEntries request) {
    if (rules.isOutdated(request.term(), state.term())) {
      receiver.refuseOldTerm(leader, request);
      return;
    }
    onLeaderContact(leader);
    long agreed = receiver.receive(leader, request);
    commits.commitAsFollower(request.commitIndex(), agreed);
  }

  private void receiveSnapshot(NodeId leader, InstallSnapshot request) {
    if (rules.isOutdated(request.term(), state.term())) {
      snapshots.refuseOldTerm(leader, request);
      return;
    }
    onLeaderContact(leader);
    snapshots.receive(leader, request);
  }

  private void onLeaderContact(NodeId leader) {
    if (!state.follows(leader)) {
      follow(leader, state.term());
      administration.follow(leader);
    }
    election.recordLeaderContact();
  }

  /**
   * Becomes or stays a follower.
   *
   * @param leader null if no leader is known in this term yet
   * @param leftTerm the server's term before this step, in which it may have been leader
   */
  private void follow(@Nullable NodeId leader, long leftTerm) {
    Role before = state.role();
    state.become(Role.FOLLOWER, leader);
    if (leader == null || before != Role.FOLLOWER) {
      context.report(new BecameFollower(state.term()));
    }
    if (before == Role.LEADER) {
      replication.stop();
      quorumCheck.stop();
      transfer.stop();
      requests.giveUp(leftTerm);
      election.resetTimer();
      program.end();
    }
  }

  /** Becomes leader (figure 2, "Leaders") and appends a no-op (dissertation, section 6.4). */
  private void becomeLeader() {
    RaftLog log = storage.log();
    state.become(Role.LEADER, context.self());
    context.report(new BecameLeader(state.term(), log.lastIndex(), log.lastTerm()));
    election.stopTimer();
    rules.beginTerm(storage, replication::start);
    quorumCheck.start();
    requests.start();
    change.start();
    if (rules.startsWithNoOp()) {
      propose(new Command.NoOp());
    }
    program.begin();
  }

  @Override
  public boolean propose(Object operation) {
    if (state.leads()) {
      propose(new Command.Own(++ownCommands, operation));
    }
    return state.leads();
  }

  /** Steps down after losing the majority (dissertation, 6.2) or being removed (4.2.2). */
  private void stepDown() {
    follow(null, state.term());
  }

  /** Appends a command and replicates it in parallel with the disk write (dissertation, 10.2.1). */
  private void propose(Command command) {
    storage.log().append(new Entry(state.term(), command));
    replication.sendNewEntries();
    rules.whenDurable(storage, this::maybeCommit);
  }

  private void maybeCommit() {
    if (state.leads()) {
      commits.commitByCounting(replication.indexOnMajority());
      change.proceed();
      reads.proceed();
    }
  }

  /** Appends a configuration and switches to it at once (dissertation, section 4.1). */
  private void adopt(Configuration configuration) {
    propose(configuration);
    replication.adoptMembers();
    replication.sendNewEntries();
    maybeCommit();
  }

  private void sendNewEntriesAfterAnswer(NodeId from) {
    if (state.leads()) {
      replication.sendNewEntriesAfterAnswer(from);
    }
  }

  private boolean mayCount(long answerTerm) {
    return state.leads() && rules.mayCountAnswer(answerTerm, state.term());
  }

  public long term() {
    return state.term();
  }

  public long lastIndex() {
    return storage.log().lastIndex();
  }

  public long commitIndex() {
    return state.commitIndex();
  }

  @Override
  public RaftView view() {
    RaftLog log = storage.log();
    return new RaftView(
        state.role(),
        state.term(),
        state.votedFor(),
        state.leader(),
        cluster.configuration(),
        log.lastIndex(),
        log.lastTerm(),
        log.durableIndex(),
        state.commitIndex());
  }
}
