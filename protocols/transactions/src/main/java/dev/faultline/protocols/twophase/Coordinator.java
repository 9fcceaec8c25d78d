package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.Reminders;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.Decisions.Change;
import dev.faultline.protocols.twophase.Decisions.Change.Committed;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.AskElsewhere;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Busy;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inner;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Refusal;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Asks for votes, decides, and tells what was decided until everybody knows. */
final class Coordinator {
  private final Context<TwoPhaseMessage> context;
  private final Shards shards;
  private final TwoPhaseRules rules;
  private final Decisions decisions;
  private final StableLog<Change> log;

  /** Waits for votes. */
  private final Reminders patience;

  /** Waits for acknowledgements. */
  private final Reminders acknowledgements;

  private final SortedMap<Txid, Attempt> open = new TreeMap<>();

  /** What each client asked for last, in this life; looked up only. */
  private final Map<Session, Request> latest = new HashMap<>();

  /** Who has not acknowledged a commit; looked up only. */
  private final Map<Txid, Set<NodeId>> unaware = new HashMap<>();

  private long count;

  /** The number that a client gave its transaction, and what that was tried under last. */
  private record Request(long number, Txid id) {}

  /** A transaction that is being tried. */
  private static final class Attempt {
    private final Txid id;
    private final Txid age;
    private final Session session;
    private final long number;
    private final SortedMap<NodeId, List<Item>> parts;
    private final List<NodeId> participants;
    private final SortedMap<NodeId, List<Seen>> votes = new TreeMap<>();
    private boolean decided;

    Attempt(Txid id, Session session, Submit submit, SortedMap<NodeId, List<Item>> parts) {
      this.id = id;
      this.age = submit.age().orElse(id);
      this.session = session;
      this.number = submit.number();
      this.parts = parts;
      this.participants = List.copyOf(parts.keySet());
    }

    Decided decision(boolean commit) {
      return new Decided(id, commit, participants, List.copyOf(votes.keySet()));
    }
  }

  /**
   * @param decisions the state that earlier coordinators left, durable or not
   * @param log applies each appended change to {@code decisions} immediately
   */
  Coordinator(
      Context<TwoPhaseMessage> context,
      Shards shards,
      TwoPhaseConfig config,
      TwoPhaseRules rules,
      Decisions decisions,
      StableLog<Change> log) {
    this.context = context;
    this.shards = shards;
    this.rules = rules;
    this.decisions = decisions;
    this.log = log;
    this.patience = new Reminders(context, "votes", config.patience(), this::loseHope);
    this.acknowledgements =
        new Reminders(context, "acknowledgements", config.patience(), this::repeat);
  }

  /** What was decided before a crash is told again; nobody else knows it for sure. */
  void begin() {
    for (Committed decision : List.copyOf(decisions.committed().values())) {
      unaware.put(decision.id(), new HashSet<>(decision.participants()));
      repeat(decision.id());
    }
  }

  /** Another server coordinates from now on: what this one has not decided, nobody will. */
  void stop() {
    List.copyOf(open.keySet()).forEach(this::loseHope);
    patience.stop();
    acknowledgements.stop();
  }

  void receive(NodeId from, TwoPhaseMessage message) {
    switch (message) {
      case Submit submit -> submit(from, submit);
      case Yes yes -> vote(from, yes);
      case Conflict(Txid id) -> undecided(id).ifPresent(this::giveUp);
      case Refusal(Txid id) -> undecided(id).ifPresent(this::refuse);
      case Inquiry(Txid id) -> tell(from, id);
      case Acknowledgement(Txid id) -> acknowledge(from, id);
      case Prepare prepare -> {} // for participants
      case Decision decision -> {} // for participants
      case Done done -> {} // for clients
      case Busy busy -> {} // for clients
      case AskElsewhere refusal -> {} // for clients
      case Inner inner -> {} // for the log
    }
  }

  // Phase 1.

  private void submit(NodeId client, Submit submit) {
    Session session = new Session(client, submit.life());
    Optional<Done> answer = decisions.answer(session);
    if (answer.isPresent() && answer.get().number() >= submit.number()) {
      if (answer.get().number() == submit.number()) {
        log.sync(() -> context.send(client, answer.get()));
      }
    } else if (isNews(latest.get(session), submit.number())) {
      begin(session, submit);
    }
  }

  /** Not one that is being tried, nor one that the client gave up for a later one. */
  private boolean isNews(@Nullable Request last, long number) {
    return last == null
        || last.number() < number
        || (last.number() == number && !open.containsKey(last.id()));
  }

  private void begin(Session session, Submit submit) {
    Txid id = new Txid(decisions.life(), ++count);
    Attempt attempt = new Attempt(id, session, submit, shards.split(submit.items()));
    context.report(new Attempted(session, submit.number(), id));
    open.put(id, attempt);
    latest.put(session, new Request(submit.number(), id));
    patience.remind(id);
    attempt.parts.forEach((participant, items) ->
        context.send(
            participant, new Prepare(id, attempt.age, oldest(), items, attempt.participants)));
  }

  /** The first one that is not over for everybody. */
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
      tell(participant, yes.id());
    } else if (!attempt.decided) {
      attempt.votes.put(participant, yes.seen());
      if (rules.mayCommit(attempt.participants, attempt.votes.keySet())) {
        commit(attempt);
      }
    }
  }

  private void loseHope(Txid id) {
    undecided(id).ifPresent(this::giveUp);
  }

  /**
   * Others were in the way, or too slow; the client may try again, and is as old as before then.
   */
  private void giveUp(Attempt attempt) {
    abort(attempt);
    context.send(
        attempt.session.client(), new Busy(attempt.session.life(), attempt.number, attempt.age));
  }

  private void refuse(Attempt attempt) {
    abort(attempt);
    Done answer = new Done(attempt.session.life(), attempt.number, Optional.empty());
    // A refusal is final too: the client moves on, so a retry must never be executed.
    log.append(new Change.Answered(attempt.session, answer));
    log.sync(() -> context.send(attempt.session.client(), answer));
  }

  private Optional<Attempt> undecided(Txid id) {
    return Optional.ofNullable(open.get(id)).filter(attempt -> !attempt.decided);
  }

  // The decision.

  private void commit(Attempt attempt) {
    attempt.decided = true;
    patience.forget(attempt.id);
    List<Seen> seen = new ArrayList<>();
    attempt.votes.values().forEach(seen::addAll);
    Done answer = new Done(attempt.session.life(), attempt.number, Optional.of(List.copyOf(seen)));
    log.append(new Committed(attempt.id, attempt.participants, attempt.session, answer));
    log.sync(() -> context.report(new Recorded(attempt.id)));
    rules.whenDecided(
        log,
        () -> {
          open.remove(attempt.id);
          context.report(attempt.decision(true));
          unaware.put(attempt.id, new HashSet<>(attempt.participants));
          repeat(attempt.id);
          context.send(attempt.session.client(), answer);
        });
  }

  /** Nothing is written down: what is not known was aborted (R*, "presumed abort"). */
  private void abort(Attempt attempt) {
    open.remove(attempt.id);
    patience.forget(attempt.id);
    context.report(attempt.decision(false));
    attempt.participants.forEach(
        participant -> context.send(participant, new Decision(attempt.id, false)));
  }

  // Phase 2.

  /** Tells a decision to commit to those that have not acknowledged it. */
  private void repeat(Txid id) {
    Set<NodeId> left = unaware.getOrDefault(id, Set.of());
    Committed decision = decisions.committed().get(id);
    if (decision != null) {
      decision.participants().stream()
          .filter(left::contains)
          .forEach(participant -> context.send(participant, new Decision(id, true)));
    }
    acknowledgements.remind(id);
  }

  private void acknowledge(NodeId participant, Txid id) {
    Set<NodeId> left = unaware.get(id);
    if (left != null && left.remove(participant) && left.isEmpty()) {
      unaware.remove(id);
      acknowledgements.forget(id);
      log.append(new Change.Ended(id));
    }
  }

  /**
   * Somebody asks, or votes for what is over. Of transactions that a later coordinator began this
   * one knows nothing.
   */
  private void tell(NodeId participant, Txid id) {
    if (!open.containsKey(id) && id.life() <= decisions.life()) {
      boolean commit = decisions.committed().containsKey(id) || rules.outcomeOfUnknown();
      context.send(participant, new Decision(id, commit));
    }
  }

  /** How many transactions are being tried, and not everybody knows of. */
  private record View(long open, long unacknowledged) {}

  Record view() {
    return new View(open.size(), unaware.size());
  }
}
