package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.raft.RaftConduct.LeftUnanswered;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.FoundDamage;
import dev.faultline.protocols.raft.RaftFact.Recovered;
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
import dev.faultline.protocols.raft.Reads.Read;
import dev.faultline.protocols.replicated.Answers;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.FollowerReads;
import dev.faultline.protocols.replicated.KvStore;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.Openings;
import dev.faultline.protocols.replicated.QuorumCheck;
import dev.faultline.protocols.replicated.Sessions;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A Raft server: figure 2 of the paper. This class decides who the server is and which part handles
 * what; {@link Election}, {@link Replication}, {@link LogReceiver}, {@link SnapshotReceiver},
 * {@link Commits}, {@link Reads}, {@link FollowerReads} and {@link Requests} do the work, all under
 * the same {@link RaftRules}.
 */
public final class RaftNode implements LogServer<RaftMessage> {
  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final Cluster cluster;
  private final Storage storage;
  private final ServerState state;
  private final Election election;
  private final LogReceiver receiver;
  private final SnapshotReceiver snapshots;
  private final Replication replication;
  private final QuorumCheck quorumCheck;
  private final Reads reads;
  private final FollowerReads<Long, ClientRequest> followerReads;
  private final Requests requests;
  private final Commits commits;
  private final Transfer transfer;
  private final MembershipChange change;
  private final Administration administration;
  private final LeaderProgram program;

  /** How many commands the program has proposed in this life. */
  private long ownCommands;

  /** A server of a key-value store. */
  public RaftNode(Context<RaftMessage> context, RaftConfig config, RaftRules rules) {
    this(context, config, rules, new KvStore(), LeaderProgram.NONE);
  }

  /**
   * A server whose disk says what it is a member of: see {@link Identity#format}.
   *
   * @param stateMachine applies what is committed
   * @param program acts while this server leads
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
    cluster = new Cluster(context.self(), rules, context::report);
    storage = new Storage(context.disk(), cluster, rules, context::report);
    state = new ServerState(storage, cluster);
    RaftLog log = storage.log();
    election = new Election(context, cluster, rules, config, storage, state, this::lead);
    receiver = new LogReceiver(context, rules, storage, state);
    replication = new Replication(context, cluster, rules, config, storage, state);
    quorumCheck =
        new QuorumCheck(
            context,
            rules.checksQuorum(config),
            config.electionTimeout(),
            replication::mayStayLeader,
            this::stepDown);
    transfer = new Transfer(context, config, log, state, replication);
    Sessions machine = new Sessions(rules.sessions(), stateMachine);
    Openings openings = new Openings(context, config.sessions(), config.clientRetry(), machine);
    Answers<RaftMessage> answers =
        new Answers<>(
            context, machine, openings, RaftWire::message, state::hint, Acknowledged::new);
    reads = new Reads(context, rules, log, state, replication, answers);
    followerReads =
        new FollowerReads<>(
            context,
            config.followerReads(),
            config.heartbeat(),
            config.electionTimeout(),
            new ReadHost(context, cluster, rules, state, answers));
    requests =
        new Requests(
            answers,
            openings,
            log,
            state,
            reads,
            followerReads,
            transfer::isUnderWay,
            this::propose);
    commits =
        new Commits(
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
    administration = new Administration(context, cluster, storage, state, change, transfer, reads);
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
    if (storage.isNew()) {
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
        if (isHeard(from, internal)) {
          receiveInternal(from, internal);
        }
      }
      case ClientRequest request -> requests.receive(request);
      case SessionRequest request -> requests.receive(request);
      case Reply reply -> {} // for clients
      case FromOperator request -> administration.receive(from, request);
      case ToOperator answer -> {} // for the operator
    }
  }

  /** Is a message to be handled? If so, its term is ours from now on, if it is newer. */
  private boolean isHeard(NodeId from, Internal message) {
    if (isNewsOfStranger(from, message)) {
      return false;
    }
    if (message instanceof Request request
        && !rules.isForThisDisk(request.disk(), storage.diskId())) {
      return false;
    }
    if (message instanceof RequestVote || message instanceof RequestPreVote) {
      election.tellOfRemoval(from);
    }
    if (message.term() < state.term()) {
      return isAnswered(from, message);
    }
    if (message instanceof RequestVote request && election.ignores(from, request)) {
      return false;
    }
    if (!(message instanceof RequestPreVote)) {
      adoptNewerTerm(message.term());
    }
    return true;
  }

  private boolean isAnswered(NodeId from, Internal outdated) {
    boolean answers = rules.answersOldTerm();
    if (!answers && outdated instanceof Request) {
      context.report(new LeftUnanswered(state.term(), from, outdated.term()));
    }
    return answers;
  }

  /**
   * A server that was removed, and answers what it was asked as a member or as its news, cannot
   * make anyone leave a term (dissertation, section 4.2.3). Nor does a member's answer to a server
   * that has lost its disk and belongs to nothing.
   */
  private boolean isNewsOfStranger(NodeId from, Internal message) {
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
      case Superseded news -> cluster.hearOf(new Cluster.Placed(news.index(), news.members()));
      case TimeoutNow order -> election.takeOver(order.term());
      case AppendEntries request -> receiveEntries(from, request);
      case AppendAccepted answer -> {
        if (mayCount(answer.term())) {
          replication.receive(from, answer);
          transfer.proceed();
          commitWhatMajorityHas();
          sendNewEntries();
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

  /** A newer term makes anyone a follower (figure 2, "Rules for Servers, All Servers"). */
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
    hear(leader);
    long agreed = receiver.receive(leader, request);
    commits.commitAsTold(request.commitIndex(), agreed);
  }

  private void receiveSnapshot(NodeId leader, InstallSnapshot request) {
    if (rules.isOutdated(request.term(), state.term())) {
      snapshots.refuseOldTerm(leader, request);
      return;
    }
    hear(leader);
    snapshots.receive(leader, request);
  }

  /** The leader of the current term made itself heard. */
  private void hear(NodeId leader) {
    if (!state.follows(leader)) {
      follow(leader, state.term());
      administration.follow(leader);
    }
    election.hearLeader();
  }

  /**
   * Becomes a follower, if it is not, and notes whom it follows.
   *
   * @param leader null when nobody has made itself heard in this term yet
   * @param leftTerm the term that a leader led until now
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
      election.awaitLeader();
      program.end();
    }
  }

  /** Wins an election (figure 2, "Leaders"; the empty entry: dissertation, section 6.4). */
  private void lead() {
    RaftLog log = storage.log();
    state.become(Role.LEADER, context.self());
    context.report(new BecameLeader(state.term(), log.lastIndex(), log.lastTerm()));
    election.rest();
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

  /** Leads no more: no majority answers (dissertation, 6.2), or it is no member (4.2.2). */
  private void stepDown() {
    follow(null, state.term());
  }

  /** Appends a command and sends it on while it is being written (dissertation, 10.2.1). */
  private void propose(Command command) {
    storage.log().append(new Entry(state.term(), command));
    replication.sendNewEntries();
    rules.whenDurable(storage, this::commitWhatMajorityHas);
  }

  private void commitWhatMajorityHas() {
    if (state.leads()) {
      commits.commitByCounting(replication.indexOnMajority());
      change.proceed();
      reads.proceed();
    }
  }

  /** Goes by other members from the moment that they are in the log (dissertation, section 4.1). */
  private void adopt(Configuration configuration) {
    propose(configuration);
    replication.adoptMembers();
    replication.sendNewEntries();
    commitWhatMajorityHas();
  }

  private void sendNewEntries() {
    if (state.leads()) {
      replication.sendNewEntries();
    }
  }

  private boolean mayCount(long answerTerm) {
    return state.leads() && rules.mayCountAnswer(answerTerm, state.term());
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
