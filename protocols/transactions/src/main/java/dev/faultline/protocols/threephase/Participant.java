package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.detector.FailureDetector;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.threephase.ThreePhaseDurableState.Vote;
import dev.faultline.protocols.threephase.ThreePhaseFact.PreCommitted;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Acknowledgement;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Conflict;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Decision;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Forgotten;
import dev.faultline.protocols.threephase.ThreePhaseMessage.PreCommit;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Prepare;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Refusal;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Repetition;
import dev.faultline.protocols.threephase.ThreePhaseMessage.State;
import dev.faultline.protocols.threephase.ThreePhaseMessage.StateRequest;
import dev.faultline.protocols.threephase.ThreePhaseMessage.ToParticipant;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Yes;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.LockWaitAborted;
import dev.faultline.protocols.transactions.commitment.LockWaitQueue;
import dev.faultline.protocols.transactions.commitment.ParticipantGauges;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** A participant: it stores a shard of the keys, votes, and applies decisions. */
final class Participant {
  private final Context<ThreePhaseMessage> context;
  private final ThreePhaseRules rules;
  private final ThreePhaseDurableState log;
  private final FailureDetector detector;
  private final LockWaitQueue<Request> lockQueue;
  private final TerminationProtocol termination;
  private final ParticipantGauges gauges;

  private record Request(NodeId coordinator, Prepare prepare) {}

  Participant(ThreePhaseServerContext server) {
    this.context = server.context();
    this.rules = server.rules();
    this.log = server.log();
    this.detector = server.detector();
    this.lockQueue = new LockWaitQueue<>(server.config().locks(), this::execute, this::conflict);
    this.termination = new TerminationProtocol(server, this::finish);
    this.gauges = new ParticipantGauges(context);
  }

  /** Reacquires the locks of the transactions that are in doubt after a crash. */
  void recover() {
    for (Vote vote : log.inDoubt()) {
      context.report(new InDoubt(vote.branch().id()));
      lockQueue.holdAgain(vote.branch());
    }
    reportGauges();
  }

  /** Resolves in-doubt transactions, once all other servers have detected the crash. */
  void rejoin() {
    List.copyOf(log.inDoubt()).forEach(termination::recover);
    reportGauges();
  }

  private void reportGauges() {
    gauges.tell(log.inDoubt().size(), lockQueue.held());
  }

  void receive(NodeId from, ToParticipant message) {
    switch (message) {
      case Prepare prepare -> prepare(from, prepare);
      case PreCommit(Txid id) -> preCommit(from, id);
      case Decision(Txid id, boolean commit) -> finish(id, commit);
      case Forgotten(Txid id) -> termination.orphan(from, id);
      case StateRequest(Txid id) -> termination.answer(from, id);
      case State state -> termination.learn(from, state);
    }
    reportGauges();
  }

  void onSuspected(NodeId server) {
    termination.onSuspected(server);
    reportGauges();
  }

  // Phase 1.

  private void prepare(NodeId coordinator, Prepare prepare) {
    if (log.progress(prepare.id()).isEmpty() && !lockQueue.isWaiting(prepare.id())) {
      lockQueue.queueUp(
          prepare.id(), prepare.age(), prepare.items(), new Request(coordinator, prepare));
    }
  }

  private void conflict(Request request) {
    context.send(request.coordinator(), new Conflict(request.prepare().id()));
  }

  /**
   * Votes on a prepare request that has acquired its locks. If the same client request has already
   * finished under another coordinator, responds with the cached result instead.
   */
  private void execute(Request request) {
    Prepare prepare = request.prepare();
    // The low-water marks can pass a waiting request. Its decision is then ignored as a duplicate.
    if (log.outcome(prepare.id()).isPresent()) {
      lockQueue.release(prepare.id());
      return;
    }
    long latest = log.replies().lastNumber(prepare.session());
    if (latest == prepare.number()) {
      lockQueue.release(prepare.id());
      Optional<List<Seen>> seen = log.replies().lastReply(prepare.session()).orElseThrow();
      context.send(
          request.coordinator(),
          seen.isPresent() ? new Repetition(prepare.id(), seen.get()) : new Refusal(prepare.id()));
    } else if (latest > prepare.number() || !areAllUp(request)) {
      lockQueue.release(prepare.id());
      conflict(request);
    } else {
      vote(request);
    }
  }

  /**
   * Returns whether neither the coordinator nor any participant is suspected. Voting only then
   * ensures that a server which is suspected later was up at the time of the vote.
   */
  private boolean areAllUp(Request request) {
    return detector.isUp(request.coordinator())
        && request.prepare().participants().stream().allMatch(detector::isUp);
  }

  private void vote(Request request) {
    Prepare prepare = request.prepare();
    Txid id = prepare.id();
    RequestId requestId = new RequestId(prepare.session(), prepare.number());
    Optional<Branch> branch =
        Branch.of(id, prepare.age(), prepare.items(), prepare.participants(), log::value);
    if (branch.isEmpty()) {
      lockQueue.release(id);
      log.refuse(requestId);
      log.wal().sync(() -> context.send(request.coordinator(), new Refusal(id)));
      return;
    }
    Vote vote = new Vote(branch.get(), request.coordinator(), requestId);
    log.vote(vote);
    termination.begin(vote);
    rules.whenPrepared(
        log.wal(),
        () -> {
          // The coordinator may have timed out and aborted meanwhile.
          if (log.outcome(id).isEmpty()) {
            context.report(new VotedYes(id));
            context.send(request.coordinator(), new Yes(id, branch.get().seen()));
          }
        });
  }

  // Phase 2.

  private void preCommit(NodeId coordinator, Txid id) {
    switch (log.progress(id).orElse(Progress.ABORTED)) {
      case UNCERTAIN -> {
        log.preCommit(id);
        rules.whenPreCommitted(
            log.wal(),
            () -> {
              context.report(new PreCommitted(id));
              context.send(coordinator, new Acknowledgement(id));
            });
      }
      case COMMITTABLE, COMMITTED ->
          log.wal().whenDurable(() -> context.send(coordinator, new Acknowledgement(id)));
      case ABORTED -> termination.sendOutcome(coordinator, id);
    }
  }

  // Phase 3.

  private void finish(Txid id, boolean commit) {
    if (log.outcome(id).isEmpty()) {
      Optional<Branch> branch = log.branch(id);
      log.finish(id, commit);
      branch.ifPresent(part -> context.report(new Finished(id, commit, part.money())));
      if (!commit && lockQueue.isWaiting(id)) {
        context.report(new LockWaitAborted(id, /* byInquiry= */ false));
      }
      termination.end(id);
      lockQueue.release(id);
      reportGauges();
    }
  }

  record View(long inDoubt, long locks, long waiting) {}

  View view() {
    return new View(log.inDoubt().size(), lockQueue.held(), lockQueue.waiting());
  }
}
