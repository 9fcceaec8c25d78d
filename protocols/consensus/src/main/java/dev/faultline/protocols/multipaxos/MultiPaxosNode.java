package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameFollower;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.FoundDamage;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.multipaxos.MultiPaxosLeaderReads.Read;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Answer;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Ask;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskElsewhere;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskReadSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Canvass;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Carried;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ClientRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.DiskIs;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Encouraged;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Internal;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learn;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learned;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Operators;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Prepare;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ReadSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Refused;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Rejected;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Reply;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Request;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SessionRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SnapshotPart;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.StandNow;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.WhichDisk;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.FollowerReads;
import dev.faultline.protocols.replicated.KvStore;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.protocols.replicated.QuorumCheck;
import dev.faultline.protocols.replicated.SessionRateLimiter;
import dev.faultline.protocols.replicated.Sessions;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Multi-Paxos server: proposer, acceptor and learner in one. This class tracks the role and
 * dispatches each message to a component, such as {@link Election}, {@link PreparePhase}, {@link
 * Leader}, {@link Acceptor} or {@link Learner}. All components share one {@link MultiPaxosRules}.
 */
public final class MultiPaxosNode implements LogServer<MultiPaxosMessage> {
  private final Context<MultiPaxosMessage> context;
  private final MultiPaxosRules rules;
  private final Storage storage;
  private final Configurations configurations;
  private final ServerState state;
  private final ChosenValueApplier applier;
  private final Acceptor acceptor;
  private final Learner learner;
  private final PreparePhase phaseOne;
  private final Election election;
  private final Leader leader;
  private final SessionRateLimiter sessionLimiter;
  private final ClientResponder<MultiPaxosMessage> responder;
  private final MultiPaxosLeaderReads reads;
  private final FollowerReads<Ballot, ClientRequest> followerReads;
  private final QuorumCheck quorumCheck;
  private final LeadershipTransfer transfer;
  private final Reconfiguration reconfiguration;
  private final LeaderProgram program;

  /** The number of commands that the {@link LeaderProgram} has proposed in this incarnation. */
  private long ownCommands;

  /** Creates a server whose state machine is a key-value store. */
  public MultiPaxosNode(
      Context<MultiPaxosMessage> context,
      List<NodeId> initialMembers,
      MultiPaxosConfig config,
      MultiPaxosRules rules) {
    this(context, initialMembers, config, rules, new KvStore(), LeaderProgram.NONE);
  }

  /** Creates a server with any state machine; {@code program} runs while it is leader. */
  public MultiPaxosNode(
      Context<MultiPaxosMessage> context,
      List<NodeId> initialMembers,
      MultiPaxosConfig config,
      MultiPaxosRules rules,
      StateMachine<?, ?> stateMachine,
      LeaderProgram program) {
    this.context = context;
    this.rules = rules;
    this.program = program;
    storage = new Storage(context.disk());
    configurations =
        new Configurations(config.quorum(), config.window(), Configuration.initial(initialMembers));
    state = new ServerState(context.self(), rules, storage, configurations);
    Sessions machine = new Sessions(rules, stateMachine);
    sessionLimiter =
        new SessionRateLimiter(context, config.sessions(), config.clientRetry(), machine);
    responder =
        new ClientResponder<>(
            context,
            machine,
            sessionLimiter,
            MultiPaxosClientCodec::message,
            () -> state.hint(context.random()),
            Acknowledged::new);
    applier =
        new ChosenValueApplier(
            context, storage, configurations, machine, state, responder, config.snapshotEvery());
    acceptor = new Acceptor(context, rules, storage, config.entriesPerAppend());
    learner = new Learner(context, rules, storage, applier, config);
    phaseOne = new PreparePhase(context, rules, storage, state, configurations, learner);
    election =
        new Election(
            context, rules, config, storage, state, configurations, phaseOne, this::leadIfPromised);
    Replication replication =
        new Replication(
            context, rules, storage, state, configurations, phaseOne, config, this::stepDown);
    leader =
        new Leader(
            context,
            rules,
            storage,
            state,
            configurations,
            phaseOne,
            acceptor,
            learner,
            replication,
            this::serve);
    reads = new MultiPaxosLeaderReads(context, storage, state, leader, replication, responder);
    followerReads =
        new FollowerReads<>(
            context,
            config.followerReads(),
            config.heartbeat(),
            config.electionTimeout(),
            new MultiPaxosFollowerReadAdapter(
                context, rules, storage, state, configurations, responder));
    quorumCheck =
        new QuorumCheck(
            context,
            config.checkQuorum(),
            config.electionTimeout(),
            replication::mayStayLeader,
            this::stepDown);
    transfer = new LeadershipTransfer(context, config, replication);
    reconfiguration =
        new Reconfiguration(
            context, config, rules, storage, state, configurations, replication, leader, transfer);
  }

  @Override
  public void start() {
    try {
      storage.recover(rules);
    } catch (LostWriteException lost) {
      context.report(new FoundDamage(lost.position()));
      state.become(Role.HALTED, Ballot.NONE, null);
      return;
    }
    if (storage.isBlank()) {
      storage.identify(1 + (context.random().nextLong() >>> 1));
    }
    SlotLog slots = storage.slots();
    context.report(
        new Recovered(
            storage.disk(),
            storage.promised(),
            storage.snapshot().slot(),
            slots.chosen(),
            slots.last()));
    applier.recover();
    election.start();
    followerReads.start();
  }

  @Override
  public void receive(NodeId from, MultiPaxosMessage message) {
    if (state.role() == Role.HALTED) {
      return;
    }
    switch (message) {
      case Internal internal -> {
        receiveInternal(from, internal);
        followerReads.proceed();
      }
      case ClientRequest request -> receive(request);
      case SessionRequest request -> receive(request);
      case Operators operators -> receive(from, operators);
      case Reply reply -> {} // for clients
    }
  }

  private void receiveInternal(NodeId from, Internal message) {
    switch (message) {
      case Request request -> {
        if (rules.isMeantFor(request.disk(), storage.disk())) {
          receive(from, request);
        }
      }
      case Answer answer -> receive(new Member(from, answer.disk()), answer);
      case Learn question -> learner.answer(from, question);
      case Learned answer -> {
        learner.receive(from, answer);
        proceed();
      }
      case SnapshotPart answer -> {
        learner.receive(from, answer);
        proceed();
      }
      case AskReadSlot question -> {
        if (state.leadsUnder(question.ballot())) {
          reads.add(new Read.OfServer(from, question.number()));
        }
      }
      case ReadSlot answer ->
          followerReads.receive(answer.ballot(), answer.number(), answer.slot());
    }
  }

  private void receive(NodeId from, Request request) {
    state.observeBallot(request.ballot());
    switch (request) {
      case Canvass canvass -> {
        election.notifyIfRemoved(from);
        election.answer(from, canvass);
      }
      case StandNow order -> {
        if (state.follows(order.ballot())) {
          election.campaignNow(order.ballot());
        }
      }
      case Prepare prepare -> {
        election.notifyIfRemoved(from);
        // Even a leader rejects, or two leaders of different configurations would deadlock.
        if (acceptor.permits(from, prepare) && considersCandidate(from, prepare)) {
          promise(from, prepare);
        }
      }
      case Accept accept -> {
        if (acceptor.permits(from, accept)) {
          accept(from, accept);
        }
      }
    }
  }

  /**
   * Returns whether to handle a prepare request. Requests from the current leader, which runs phase
   * 1 with new members, are not ignored because of that same leader.
   */
  private boolean considersCandidate(NodeId from, Prepare prepare) {
    boolean leads = prepare.ballot().equals(state.ballot());
    return !election.ignores(from, leads ? prepare.ballot() : prepare.handedOver());
  }

  private void promise(NodeId from, Prepare prepare) {
    if (!state.ballot().equals(prepare.ballot())) {
      follow(prepare.ballot(), null);
    }
    election.resetTimer();
    acceptor.promise(from, prepare);
  }

  private void accept(NodeId from, Accept accept) {
    if (!state.follows(accept.ballot())) {
      follow(accept.ballot(), from);
      transfer.follow(from);
    }
    election.recordLeaderContact();
    long chosen = storage.slots().chosen();
    SlotBatch batch = acceptor.acceptable(new SlotBatch(accept.firstSlot(), accept.values()));
    acceptor.accept(accept.ballot(), batch, () -> accepted(from, accept, batch, chosen));
    learner.onLeaderCommit(from, accept.ballot(), accept.chosen());
  }

  /**
   * Acknowledges a batch once it is durable.
   *
   * @param chosen the last chosen slot before the batch was written; a later one may not be durable
   */
  private void accepted(NodeId from, Accept accept, SlotBatch batch, long chosen) {
    context.send(
        from,
        new Accepted(
            accept.disk(),
            accept.ballot(),
            batch.firstSlot(),
            batch.size(),
            chosen,
            accept.round()));
  }

  private void receive(Member from, Answer answer) {
    switch (answer) {
      case Promise promise -> {
        if (isLeaderOrCandidateUnder(promise.ballot())) {
          phaseOne.receive(from, promise);
          proceed();
        }
      }
      case Accepted accepted -> {
        if (state.leads()) {
          leader.receive(from, accepted);
          serve();
        }
      }
      case Encouraged encouraged -> election.receive(from, encouraged);
      case Rejected rejected -> {
        state.observeBallot(rejected.promised());
        if (state.role() != Role.FOLLOWER && rules.givesWay(state.ballot(), rejected.promised())) {
          follow(rejected.promised(), null);
        }
      }
    }
  }

  private boolean isLeaderOrCandidateUnder(Ballot ballot) {
    return state.role() != Role.FOLLOWER && rules.countsPromise(ballot, state.ballot());
  }

  /** Resumes the work that was waiting for a new promise or a newly chosen slot. */
  private void proceed() {
    leadIfPromised();
    if (state.leads()) {
      leader.proceed();
      serve();
    }
  }

  private void leadIfPromised() {
    if (state.role() == Role.CANDIDATE && phaseOne.isComplete()) {
      state.become(Role.LEADER, state.ballot(), context.self());
      context.report(new BecameLeader(state.ballot(), storage.slots().chosen() + 1));
      election.stopTimer();
      quorumCheck.start();
      sessionLimiter.start();
      leader.start();
      program.begin();
    }
  }

  @Override
  public boolean propose(Object operation) {
    if (state.leads()) {
      leader.propose(new Command.Own(++ownCommands, operation));
    }
    return state.leads();
  }

  /**
   * Becomes a follower.
   *
   * @param server the leader, or null if none is known for this ballot yet
   */
  private void follow(Ballot ballot, @Nullable NodeId server) {
    Role before = state.role();
    state.become(Role.FOLLOWER, ballot, server);
    if (server == null || before != Role.FOLLOWER) {
      context.report(new BecameFollower(ballot));
    }
    if (before == Role.LEADER) {
      quorumCheck.stop();
      reconfiguration.dropCommand();
      transfer.stop();
      redirectClients(leader.stop());
      election.resetTimer();
      program.end();
    }
  }

  /** Redirects the clients of unfinished reads and commands. */
  private void redirectClients(List<Command> unfinished) {
    reads.giveUp();
    unfinished.forEach(responder::giveUp);
  }

  private void receive(ClientRequest request) {
    boolean isRead = responder.isRead(request.operation());
    if (!state.leads()) {
      if (!isRead || !followerReads.accepts(request)) {
        responder.refuse(request.session(), request.sequence());
      }
    } else if (isRead) {
      reads.add(new Read.OfClient(request));
    } else if (!responder.repeat(request.session(), request.sequence())) {
      Write write = new Write(request.session(), request.sequence(), request.operation());
      leader.propose(write);
    }
  }

  /** Handles a session request. A late retry opens a second session, which expires unused. */
  private void receive(SessionRequest request) {
    if (!state.leads()) {
      responder.refuse(request.session(), request.sequence());
    } else if (!sessionLimiter.mayOpen()) {
      responder.putOff(request.session(), request.sequence());
    } else {
      open(new OpenSession(request.session(), request.sequence(), sessionLimiter.most()));
    }
  }

  /** Proposes a session registration, unless a duplicate of it is already queued. */
  private void open(OpenSession opening) {
    if (!leader.isWaiting(opening)) {
      sessionLimiter.proposed();
      leader.propose(opening);
    }
  }

  /** Resumes the reads and admin commands that wait for chosen slots or for responses. */
  private void serve() {
    if (state.leads()) {
      reads.proceed();
      reconfiguration.proceed();
      transfer.proceed();
    }
  }

  /** Steps down because this leader lost its quorum, or was removed and has no successor. */
  private void stepDown() {
    follow(state.ballot(), null);
  }

  private void receive(NodeId from, Operators message) {
    switch (message) {
      case WhichDisk question ->
          storage.whenDurable(() -> context.send(from, new DiskIs(storage.disk())));
      case DiskIs answer -> {
        if (state.leads()) {
          reconfiguration.receive(from, answer);
        }
      }
      case Ask ask -> {
        if (state.leads()) {
          reconfiguration.receive(from, ask);
        } else {
          context.send(from, new AskElsewhere(ask.number(), state.hint(context.random())));
        }
      }
      case Carried carried -> {} // meant for the admin client
      case Refused refused -> {}
      case AskElsewhere elsewhere -> {}
    }
  }

  @Override
  public MultiPaxosView view() {
    SlotLog slots = storage.slots();
    return new MultiPaxosView(
        state.role(),
        storage.promised(),
        state.leader(),
        slots.last(),
        slots.chosen(),
        configurations.at(slots.chosen() + 1).configuration());
  }
}
