package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedReadOnly;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.LockWaitAborted;
import dev.faultline.protocols.transactions.commitment.LockWaitQueue;
import dev.faultline.protocols.transactions.commitment.ParticipantGauges;
import dev.faultline.protocols.transactions.commitment.ParticipantState;
import dev.faultline.protocols.transactions.commitment.TransactionTimeoutQueue;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.About;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ExecuteStep;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadOnly;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadRequest;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResponse;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Refusal;
import dev.faultline.protocols.twophase.TwoPhaseMessage.StepEnded;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Timestamped;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** A participant: it stores a shard of the keys, votes, and applies decisions. */
final class Participant implements Role<TwoPhaseMessage> {
  private final Context<TwoPhaseMessage> context;
  private final List<NodeId> coordinators;
  private final TwoPhaseRules rules;
  private final ConcurrencyControl control;
  private final ParticipantLog log;
  private final ParticipantState state;
  private final LockWaitQueue<About> lockQueue;

  /** Present if the scenario has its own steps. */
  private final Optional<ActiveTransactionBranches> steps;

  private final ParticipantReadQueue reads;
  private final TransactionTimeoutQueue inquiries;
  private final InquiryRateLimiter inquiryLimiter;
  private final ParticipantGauges gauges;

  /** The coordinator with the highest term seen; earlier ones can no longer decide. */
  private NodeId coordinator;

  private long coordinatorTerm;

  Participant(
      Context<TwoPhaseMessage> context,
      List<NodeId> coordinators,
      TwoPhaseConfig config,
      TwoPhaseRules rules,
      InquiryBackOff backOff,
      Optional<WorkflowTransactionMapper> workflow) {
    this.context = context;
    this.coordinators = coordinators;
    this.coordinator = coordinators.getFirst();
    this.rules = rules;
    this.inquiryLimiter = new InquiryRateLimiter(backOff);
    this.control = config.isolation().concurrencyControl(rules);
    this.log = new ParticipantLog(context.disk(), config.compactEvery().orElse(0));
    this.state = log.holdings();
    this.lockQueue = new LockWaitQueue<>(config.locks(), this::onLocked, this::conflict);
    this.steps =
        workflow.map(
            own -> new ActiveTransactionBranches(context, own, state, lockQueue, this::expire));
    this.reads = new ParticipantReadQueue(context, control, log);
    this.inquiries =
        new TransactionTimeoutQueue(context, "in doubt", config.inquiry(), this::resolve);
    this.gauges = new ParticipantGauges(context);
  }

  /**
   * Recovers the log, reacquires the locks of the transactions that are in doubt, and starts to
   * resolve them.
   */
  @Override
  public void start() throws LostWriteException {
    log.wal().recover();
    for (Branch branch : List.copyOf(state.inDoubt())) {
      context.report(new InDoubt(branch.id()));
      lockQueue.holdAgain(branch);
      resolve(branch.id());
    }
    reportGauges();
  }

  private void reportGauges() {
    gauges.tell(state.inDoubt().size(), lockQueue.held());
  }

  @Override
  public void receive(NodeId from, TwoPhaseMessage message) {
    if (message instanceof About about) {
      switch (about) {
        case ReadRequest request -> reads.read(from, request);
        case ExecuteStep request -> executeStep(from, request);
        case Prepare prepare -> prepare(from, prepare);
        case Decision(Txid id, boolean commit) -> finish(from, id, commit, Optional.empty());
        case Timestamped(Decision(Txid id, boolean commit), Txid timestamp) ->
            finish(from, id, commit, Optional.of(timestamp));
        case Inquiry(Txid id) -> answerInquiry(from, id);
        case ReadResponse response -> {} // for the coordinator
        case StepEnded ended -> {} // for the coordinator
        case Yes yes -> {} // for the coordinator
        case ReadOnly vote -> {} // for the coordinator
        case Conflict conflict -> {} // for the coordinator
        case Refusal refusal -> {} // for the coordinator
        case Acknowledgement acknowledgement -> {} // for the coordinator
      }
      reportGauges();
    }
  }

  private void noteCoordinator(NodeId from, Txid id) {
    if (id.life() >= coordinatorTerm) {
      coordinatorTerm = id.life();
      coordinator = from;
    }
  }

  /** Releases a transaction's locks, and drops its steps if it has not prepared. */
  private void release(Txid id) {
    steps.ifPresent(active -> active.rollBack(id));
    lockQueue.release(id);
  }

  private void abort(Txid id, boolean byInquiry) {
    if (lockQueue.isWaiting(id)) {
      context.report(new LockWaitAborted(id, byInquiry));
    }
    release(id);
  }

  private void onLocked(About request) {
    if (request instanceof Prepare prepare) {
      execute(prepare);
    } else {
      steps.orElseThrow().onLocked(request.id());
    }
  }

  // The execution phase of a workflow.

  private void executeStep(NodeId from, ExecuteStep request) {
    noteCoordinator(from, request.id());
    if (state.prepared(request.id()).isEmpty()
        && rules.mayTakePart(request.id(), state.oldest(), state.over())) {
      steps.orElseThrow().execute(from, request);
    }
  }

  private void expire(Txid id) {
    abort(id, /* byInquiry= */ false);
    reportGauges();
  }

  // Phase 1.

  private void prepare(NodeId from, Prepare prepare) {
    noteCoordinator(from, prepare.id());
    state.allDecidedBefore(prepare.oldest());
    Optional<Branch> before = state.prepared(prepare.id());
    if (before.isPresent()) {
      vote(before.get());
    } else if (WorkflowTransactionMapper.isMadeOfSteps(prepare.items())) {
      prepareSteps(prepare);
    } else if (!lockQueue.isWaiting(prepare.id())
        && rules.mayTakePart(prepare.id(), state.oldest(), state.over())) {
      lockQueue.queueUp(prepare.id(), prepare.age(), prepare.items(), prepare);
    }
  }

  /** Prepares a transaction that has had its locks since its first step here. */
  private void prepareSteps(Prepare prepare) {
    if (steps.orElseThrow().complete(prepare.id())) {
      execute(
          new Prepare(
              prepare.id(),
              prepare.age(),
              prepare.oldest(),
              Item.Take.withKeys(prepare.items()),
              prepare.participants()));
    } else {
      release(prepare.id());
      conflict(prepare);
    }
  }

  private void conflict(About request) {
    steps.ifPresent(active -> active.rollBack(request.id()));
    context.send(coordinator, new Conflict(request.id()));
  }

  private boolean hasWriteConflict(Prepare prepare) {
    for (Item item : prepare.items()) {
      if (!control.mayWrite(prepare.id(), item.key(), log.versions())) {
        return true;
      }
    }
    return false;
  }

  private void execute(Prepare prepare) {
    if (hasWriteConflict(prepare)) {
      lockQueue.release(prepare.id());
      conflict(prepare);
      return;
    }
    Optional<Branch> branch =
        Branch.of(
            prepare.id(), prepare.age(), prepare.items(), prepare.participants(), state::value);
    if (branch.isEmpty()) {
      lockQueue.release(prepare.id());
      context.send(coordinator, new Refusal(prepare.id()));
    } else if (mayVoteReadOnly(prepare)) {
      voteReadOnly(branch.get());
    } else {
      log.prepare(branch.get());
      vote(branch.get());
    }
  }

  /**
   * Releasing a lock is safe only once the transaction has all its locks. Participants lock in
   * parallel when they prepare, so only a sole participant knows that.
   */
  private static boolean mayVoteReadOnly(Prepare prepare) {
    return prepare.participants().size() == 1
        && !prepare.items().isEmpty()
        && prepare.items().stream().allMatch(Item.Read.class::isInstance);
  }

  private void voteReadOnly(Branch branch) {
    context.report(new VotedReadOnly(branch.id()));
    context.send(coordinator, new ReadOnly(branch.id(), branch.seen()));
    // Deferred, because a long queue of readers would otherwise be served recursively.
    context.defer(() -> {
      lockQueue.release(branch.id());
      reportGauges();
    });
  }

  private void vote(Branch branch) {
    rules.whenPrepared(
        log.wal(),
        () -> {
          // The coordinator may have timed out and aborted meanwhile.
          if (state.prepared(branch.id()).isPresent()) {
            context.report(new VotedYes(branch.id()));
            context.send(coordinator, new Yes(branch.id(), branch.seen()));
          }
        });
    inquiries.remind(branch.id());
    inquiryLimiter.startWaiting(branch.id(), context.nanoTime());
  }

  // Phase 2.

  private void finish(NodeId from, Txid id, boolean commit, Optional<Txid> commitTimestamp) {
    Optional<Branch> prepared = state.prepared(id);
    if (prepared.isPresent() || state.outcome(id).isEmpty()) {
      log.finish(id, commit, commitTimestamp);
    }
    prepared.ifPresent(branch -> context.report(new Finished(id, commit, branch.money())));
    if (commit && coordinators.contains(from)) {
      log.wal().whenDurable(() -> context.send(from, new Acknowledgement(id)));
    }
    inquiries.forget(id);
    inquiryLimiter.forget(id);
    reads.onFinished(id);
    if (commit) {
      release(id);
    } else {
      abort(id, /* byInquiry= */ false);
    }
  }

  // In-doubt transactions.

  private void resolve(Txid id) {
    state
        .prepared(id)
        .ifPresent(branch -> {
          inquiries.remind(id);
          switch (rules.whenInDoubt()) {
            case ASK -> askIfDue(branch);
            case ABORT -> finish(context.self(), id, false, Optional.empty());
            case WAIT -> {}
          }
        });
  }

  private void askIfDue(Branch branch) {
    if (inquiryLimiter.tryAcquire(branch.id(), state.inDoubt().size(), context.nanoTime())) {
      ask(branch);
    }
  }

  /**
   * Cooperative termination (Bernstein, Hadzilacos and Goodman 1987, chapter 7): asks the
   * coordinators and all other participants for the decision.
   */
  private void ask(Branch branch) {
    Inquiry inquiry = new Inquiry(branch.id());
    coordinators.forEach(each -> context.send(each, inquiry));
    for (NodeId other : branch.participants()) {
      if (!other.equals(context.self())) {
        context.send(other, inquiry);
      }
    }
  }

  /**
   * Responds to a participant that is in doubt. If this server has not voted, it aborts and will
   * never vote yes.
   */
  private void answerInquiry(NodeId other, Txid id) {
    if (state.prepared(id).isPresent()) {
      return;
    }
    if (state.outcome(id).isEmpty()) {
      log.finish(id, false, Optional.empty());
      abort(id, /* byInquiry= */ true);
    }
    boolean commit = state.outcome(id).orElseThrow();
    About decision = new Decision(id, commit).at(log.versions().commitTimestamp(id));
    log.wal().whenDurable(() -> context.send(other, decision));
  }

  private record View(long inDoubt, long locks, long waiting) {}

  @Override
  public Record view() {
    return new View(state.inDoubt().size(), lockQueue.held(), lockQueue.waiting());
  }
}
