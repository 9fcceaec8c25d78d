package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.TransactionTimeoutQueue;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.CoordinatorDurableState.Change;
import dev.faultline.protocols.twophase.CoordinatorDurableState.Change.Committed;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.AskElsewhere;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Busy;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ExecuteStep;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Failed;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inner;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadOnly;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadRequest;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResponse;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResult;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Refusal;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Response;
import dev.faultline.protocols.twophase.TwoPhaseMessage.StepEnded;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Timestamped;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator: it collects votes, decides, and resends a commit until all participants
 * acknowledge it.
 */
final class Coordinator {
  private final Context<TwoPhaseMessage> context;
  private final Shards shards;
  private final TwoPhaseRules rules;
  private final ConcurrencyControl control;
  private final CoordinatorDurableState decisions;
  private final StableLog<Change> log;

  private final TransactionTimeoutQueue voteTimeouts;

  private final TransactionTimeoutQueue commitRetries;

  /** Present if the scenario has its own steps. */
  private final Optional<WorkflowStepDispatcher> steps;

  private final SortedMap<Txid, Attempt> open = new TreeMap<>();

  /** The last request of each client in this incarnation; never iterated. */
  private final Map<Session, Request> latest = new HashMap<>();

  /** The participants that have not acknowledged each commit; never iterated. */
  private final Map<Txid, Set<NodeId>> unacknowledged = new HashMap<>();

  private long count;

  private record Request(long number, Txid id) {}

  private static final class Attempt {
    private final Txid id;
    private final Txid age;
    private final Session session;
    private final long number;
    private final ReadPhase reads;
    private final SortedMap<NodeId, List<Item>> parts;
    private final List<NodeId> participants;
    private final SortedMap<NodeId, List<Seen>> votes = new TreeMap<>();
    private boolean decided;

    Attempt(
        Txid id,
        Session session,
        Submit submit,
        ReadPhase reads,
        SortedMap<NodeId, List<Item>> parts) {
      this.id = id;
      this.age = submit.age().orElse(id);
      this.session = session;
      this.number = submit.number();
      this.reads = reads;
      this.parts = parts;
      this.participants = List.copyOf(parts.keySet());
    }

    List<Seen> seen() {
      return reads.mergedWith(votes.values());
    }

    Decided decision(boolean commit) {
      return new Decided(id, commit, participants, List.copyOf(votes.keySet()));
    }
  }

  /**
   * @param decisions the state that earlier coordinators left, which may not be durable yet
   * @param log applies each appended change to {@code decisions} immediately
   */
  Coordinator(
      Context<TwoPhaseMessage> context,
      Shards shards,
      TwoPhaseConfig config,
      TwoPhaseRules rules,
      CoordinatorDurableState decisions,
      StableLog<Change> log) {
    this.context = context;
    this.shards = shards;
    this.rules = rules;
    this.control = config.isolation().concurrencyControl(rules);
    this.decisions = decisions;
    this.log = log;
    this.voteTimeouts =
        new TransactionTimeoutQueue(context, "votes", config.timeout(), this::onVoteTimeout);
    this.commitRetries =
        new TransactionTimeoutQueue(
            context, "acknowledgements", config.timeout(), this::sendCommit);
    this.steps =
        WorkflowTransactionMapper.of(config, shards.participants())
            .map(own ->
                new WorkflowStepDispatcher(context, own, config.timeout(), new StepListener()));
  }

  private final class StepListener implements WorkflowStepDispatcher.Listener {
    @Override
    public void onAllExecuted(Txid id) {
      undecided(id).ifPresent(Coordinator.this::prepare);
    }

    @Override
    public void onFailed(Txid id, String step, boolean timedOut) {
      undecided(id)
          .ifPresent(attempt -> {
            abort(attempt);
            respond(attempt, new Failed(attempt.session.life(), attempt.number, step, timedOut));
          });
    }
  }

  /** Resends the recovered commit decisions, which participants may not have received. */
  void begin() {
    for (Committed decision : List.copyOf(decisions.committed().values())) {
      unacknowledged.put(decision.id(), new HashSet<>(decision.participants()));
      sendCommit(decision.id());
    }
  }

  /** Aborts all undecided transactions, because another server has become coordinator. */
  void stop() {
    List.copyOf(open.keySet()).forEach(this::onVoteTimeout);
    voteTimeouts.stop();
    commitRetries.stop();
  }

  void receive(NodeId from, TwoPhaseMessage message) {
    switch (message) {
      case Submit submit -> submit(from, submit);
      case ReadResponse response -> onRead(from, response);
      case StepEnded ended -> steps.ifPresent(dispatcher -> dispatcher.onEnded(ended));
      case Yes yes -> vote(from, yes);
      case ReadOnly vote -> undecided(vote.id()).ifPresent(attempt -> onReadOnly(attempt, vote));
      case Conflict(Txid id) -> undecided(id).ifPresent(this::abortForRetry);
      case Refusal(Txid id) -> undecided(id).ifPresent(this::refuse);
      case Inquiry(Txid id) -> sendOutcome(from, id);
      case Acknowledgement(Txid id) -> acknowledge(from, id);
      case ReadRequest request -> {} // for participants
      case ExecuteStep request -> {} // for participants
      case Prepare prepare -> {} // for participants
      case Decision decision -> {} // for participants
      case Timestamped decision -> {} // for participants
      case Response response -> {} // for clients
      case ReadResult result -> {} // for clients
      case Busy busy -> {} // for clients
      case AskElsewhere refusal -> {} // for clients
      case Inner inner -> {} // for the log
    }
  }

  // The read phase and phase 1.

  private void submit(NodeId client, Submit submit) {
    Session session = new Session(client, submit.life());
    Optional<Response> answer = decisions.answer(session);
    if (answer.isPresent() && answer.get().number() >= submit.number()) {
      if (answer.get().number() == submit.number()) {
        log.sync(() -> context.send(client, answer.get()));
      }
    } else if (isNew(latest.get(session), submit.number())) {
      begin(session, submit);
    }
  }

  /** Returns whether a request is neither in progress nor superseded by a later one. */
  private boolean isNew(@Nullable Request last, long number) {
    return last == null
        || last.number() < number
        || (last.number() == number && !open.containsKey(last.id()));
  }

  private void begin(Session session, Submit submit) {
    Txid id = nextTimestamp();
    List<Item> items = submit.items();
    List<Item> reads =
        control.hasReadPhase()
            ? items.stream().takeWhile(Item.Read.class::isInstance).toList()
            : List.of();
    List<Item> locked = items.subList(reads.size(), items.size());
    boolean hasSteps = WorkflowTransactionMapper.isMadeOfSteps(items);
    SortedMap<NodeId, List<Item>> parts =
        hasSteps
            ? steps.orElseThrow().begin(id, submit.age().orElse(id), items)
            : shards.split(locked);
    Attempt attempt = new Attempt(id, session, submit, new ReadPhase(reads, shards), parts);
    context.report(new Attempted(session, submit.number(), id));
    open.put(id, attempt);
    latest.put(session, new Request(submit.number(), id));
    if (!reads.isEmpty()) {
      voteTimeouts.remind(id);
      attempt.reads.sendRequests(id, context);
    } else if (!hasSteps) {
      prepare(attempt);
    }
  }

  /** Returns a timestamp above all earlier ones, including those of earlier coordinators. */
  private Txid nextTimestamp() {
    return new Txid(decisions.incarnation(), ++count);
  }

  private void onRead(NodeId participant, ReadResponse response) {
    Attempt attempt = open.get(response.id());
    if (attempt != null
        && attempt.reads.add(participant, response.seen())
        && attempt.reads.isComplete()) {
      if (attempt.participants.isEmpty()) {
        finishReadOnly(attempt);
      } else {
        prepare(attempt);
      }
    }
  }

  /**
   * Finishes without votes, because no participant holds anything. Logging the response shows that
   * this server was still the coordinator; the snapshots of a deposed one are stale.
   */
  private void finishReadOnly(Attempt attempt) {
    close(attempt);
    respond(attempt, Optional.of(attempt.seen()));
  }

  private void prepare(Attempt attempt) {
    Txid id = attempt.id;
    voteTimeouts.remind(id);
    attempt.parts.forEach((participant, items) ->
        context.send(
            participant, new Prepare(id, attempt.age, oldest(), items, attempt.participants)));
  }

  /** Returns the low-water mark: the oldest transaction that is open or not fully acknowledged. */
  private Txid oldest() {
    Txid tried = open.firstKey();
    SortedMap<Txid, Committed> committed = decisions.committed();
    return committed.isEmpty() || tried.compareTo(committed.firstKey()) < 0
        ? tried
        : committed.firstKey();
  }

  private void vote(NodeId participant, Yes yes) {
    Attempt attempt = open.get(yes.id());
    if (attempt == null) {
      sendOutcome(participant, yes.id());
    } else if (!attempt.decided) {
      attempt.votes.put(participant, yes.seen());
      if (rules.mayCommit(attempt.participants, attempt.votes.keySet())) {
        commit(attempt);
      }
    }
  }

  /** Finishes without a log record and without phase 2. A retry of the request reads again. */
  private void onReadOnly(Attempt attempt, ReadOnly vote) {
    close(attempt);
    context.send(
        attempt.session.client(),
        new ReadResult(attempt.session.life(), attempt.number, vote.seen()));
  }

  private void onVoteTimeout(Txid id) {
    undecided(id).ifPresent(this::abortForRetry);
  }

  /**
   * Aborts an attempt after a lock conflict or a timeout. The client may retry, and the retry keeps
   * the transaction's age (its wait-die priority).
   */
  private void abortForRetry(Attempt attempt) {
    abort(attempt);
    context.send(
        attempt.session.client(), new Busy(attempt.session.life(), attempt.number, attempt.age));
  }

  private void refuse(Attempt attempt) {
    abort(attempt);
    // A refusal is final too: the client moves on, so a retry must never be executed.
    respond(attempt, Optional.empty());
  }

  private void respond(Attempt attempt, Optional<List<Seen>> seen) {
    respond(attempt, new Done(attempt.session.life(), attempt.number, seen));
  }

  private void respond(Attempt attempt, Response answer) {
    log.append(new Change.Answered(attempt.session, answer));
    log.sync(() -> context.send(attempt.session.client(), answer));
  }

  private Optional<Attempt> undecided(Txid id) {
    return Optional.ofNullable(open.get(id)).filter(attempt -> !attempt.decided);
  }

  // The decision.

  private void commit(Attempt attempt) {
    attempt.decided = true;
    voteTimeouts.forget(attempt.id);
    Done answer = new Done(attempt.session.life(), attempt.number, Optional.of(attempt.seen()));
    Committed decision = new Committed(attempt.id, attempt.participants, attempt.session, answer);
    log.append(decision.at(control.commitTimestamp(this::nextTimestamp)));
    log.sync(() -> context.report(new Recorded(attempt.id)));
    rules.whenDecided(
        log,
        () -> {
          open.remove(attempt.id);
          context.report(attempt.decision(true));
          unacknowledged.put(attempt.id, new HashSet<>(attempt.participants));
          sendCommit(attempt.id);
          context.send(attempt.session.client(), answer);
        });
  }

  /** Aborts without a log record: an unknown transaction counts as aborted (R*, presumed abort). */
  private void abort(Attempt attempt) {
    close(attempt);
    if (!attempt.reads.isComplete()) {
      return; // No participant has been asked to prepare.
    }
    context.report(attempt.decision(false));
    steps
        .flatMap(dispatcher -> dispatcher.abort(attempt.id))
        .orElse(attempt.participants)
        .forEach(participant -> context.send(participant, new Decision(attempt.id, false)));
  }

  private void close(Attempt attempt) {
    open.remove(attempt.id);
    voteTimeouts.forget(attempt.id);
  }

  // Phase 2.

  private void sendDecision(NodeId participant, Txid id, boolean commit) {
    context.send(participant, new Decision(id, commit).at(decisions.commitTimestamp(id)));
  }

  /** Sends a commit decision to the participants that have not acknowledged it. */
  private void sendCommit(Txid id) {
    Set<NodeId> left = unacknowledged.getOrDefault(id, Set.of());
    Committed decision = decisions.committed().get(id);
    if (decision != null) {
      decision.participants().stream()
          .filter(left::contains)
          .forEach(participant -> sendDecision(participant, id, true));
    }
    commitRetries.remind(id);
  }

  private void acknowledge(NodeId participant, Txid id) {
    Set<NodeId> left = unacknowledged.get(id);
    if (left != null && left.remove(participant) && left.isEmpty()) {
      unacknowledged.remove(id);
      commitRetries.forget(id);
      log.append(new Change.Ended(id));
    }
  }

  /**
   * Responds to an inquiry or a late vote. It ignores transactions of a later term, for which abort
   * cannot be presumed.
   */
  private void sendOutcome(NodeId participant, Txid id) {
    if (!open.containsKey(id) && id.life() <= decisions.incarnation()) {
      boolean commit = decisions.committed().containsKey(id) || rules.outcomeOfUnknown();
      sendDecision(participant, id, commit);
    }
  }

  private record View(long open, long unacknowledged) {}

  Record view() {
    return new View(open.size(), unacknowledged.size());
  }
}
