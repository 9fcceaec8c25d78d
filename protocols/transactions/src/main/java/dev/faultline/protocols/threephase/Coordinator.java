package dev.faultline.protocols.threephase;

import dev.faultline.node.Context;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Acknowledgement;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Answer;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Conflict;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Decision;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Forgotten;
import dev.faultline.protocols.threephase.ThreePhaseMessage.PreCommit;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Prepare;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Refusal;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Repetition;
import dev.faultline.protocols.threephase.ThreePhaseMessage.ToCoordinator;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Yes;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.TransactionReply;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Busy;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Done;
import dev.faultline.protocols.transactions.commitment.TransactionTimeoutQueue;
import dev.faultline.protocols.transactions.commitment.TransactionWire.Request;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The coordinator of the three phases. It logs nothing: if it fails, the participants finish its
 * transactions.
 */
final class Coordinator {
  private final Context<ThreePhaseMessage> context;
  private final Shards shards;
  private final ThreePhaseRules rules;
  private final PreCommitPhase preCommitPhase;

  private final TransactionTimeoutQueue voteTimeouts;

  private final SortedMap<Txid, Attempt> open = new TreeMap<>();

  /** The outcomes of this incarnation's transactions, for inquiries. */
  private final Map<Txid, Boolean> ended = new HashMap<>();

  private long incarnation;
  private long count;

  private static final class Attempt {
    private final Txid id;
    private final Txid age;
    private final NodeId client;
    private final Request request;
    private final SortedMap<NodeId, List<Item>> parts;
    private final SortedMap<NodeId, List<Seen>> votes = new TreeMap<>();

    /** The results from participants that committed the same request under another coordinator. */
    private final SortedMap<NodeId, List<Seen>> duplicates = new TreeMap<>();

    /** The servers that were suspected during this attempt. */
    private final SortedSet<NodeId> down = new TreeSet<>();

    Attempt(Txid id, NodeId client, Request request, SortedMap<NodeId, List<Item>> parts) {
      this.id = id;
      this.age = request.age().orElse(id);
      this.client = client;
      this.request = request;
      this.parts = parts;
    }

    List<NodeId> participants() {
      return List.copyOf(parts.keySet());
    }
  }

  Coordinator(ThreePhaseServerContext server, Shards shards) {
    this.context = server.context();
    this.shards = shards;
    this.rules = server.rules();
    this.preCommitPhase = server.preCommitPhase();
    this.voteTimeouts =
        new TransactionTimeoutQueue(
            context, "votes", server.config().timeout(), this::onVoteTimeout);
  }

  /**
   * @param number identifies this incarnation in transaction ids; unique among all servers
   */
  void start(long number) {
    incarnation = number;
  }

  // Phase 1.

  void submit(NodeId client, Request request) {
    Txid id = new Txid(incarnation, ++count);
    Attempt attempt = new Attempt(id, client, request, shards.split(request.items()));
    open.put(id, attempt);
    voteTimeouts.remind(id);
    Session session = new Session(client, request.life());
    context.report(new Attempted(session, request.number(), id));
    attempt.parts.forEach((participant, items) ->
        context.send(
            participant,
            new Prepare(
                id, attempt.age, session, request.number(), items, attempt.participants())));
  }

  void receive(NodeId from, ToCoordinator message) {
    Attempt attempt = open.get(message.id());
    if (preCommitPhase.isActive(message.id())) {
      receiveInPhaseTwo(from, message);
    } else if (attempt != null) {
      receiveInPhaseOne(from, attempt, message);
    } else {
      sendOutcome(from, message.id());
    }
  }

  private void receiveInPhaseOne(NodeId from, Attempt attempt, ToCoordinator message) {
    switch (message) {
      case Yes yes -> vote(from, attempt, yes.seen());
      case Conflict conflict -> abortForRetry(attempt);
      case Refusal refusal -> end(attempt, false, done(attempt, Optional.empty()));
      case Repetition repetition -> repeat(from, attempt, repetition.seen());
      case Acknowledgement acknowledgement -> {} // of phase 2
    }
  }

  private void vote(NodeId participant, Attempt attempt, List<Seen> seen) {
    attempt.votes.put(participant, seen);
    if (rules.mayPreCommit(attempt.participants(), attempt.votes.keySet())) {
      voteTimeouts.forget(attempt.id);
      preCommitPhase.begin(
          attempt.id, attempt.participants(), List.of(), attempt.down, () -> commit(attempt));
    }
  }

  /** Handles a duplicate of a committed request, whose result the participants have cached. */
  private void repeat(NodeId participant, Attempt attempt, List<Seen> seen) {
    attempt.duplicates.put(participant, seen);
    if (attempt.duplicates.keySet().containsAll(attempt.parts.keySet())) {
      end(attempt, false, done(attempt, Optional.of(attempt.duplicates.values())));
    }
  }

  /** Aborts after a timeout in phase 1, when no participant can have committed (BHG). */
  private void onVoteTimeout(Txid id) {
    Attempt attempt = open.get(id);
    if (attempt != null) {
      abortForRetry(attempt);
    }
  }

  /**
   * Aborts an attempt after a lock conflict or a timeout. The client may retry, and the retry keeps
   * the transaction's age (its wait-die priority).
   */
  private void abortForRetry(Attempt attempt) {
    Request request = attempt.request;
    end(attempt, false, new Busy(request.life(), request.number(), attempt.age));
  }

  // Phases 2 and 3.

  private void receiveInPhaseTwo(NodeId from, ToCoordinator message) {
    switch (message) {
      case Acknowledgement(Txid id) -> preCommitPhase.acknowledge(from, id);
      case Yes yes -> context.send(from, new PreCommit(yes.id()));
      case Conflict conflict -> {} // of phase 1
      case Refusal refusal -> {} // of phase 1
      case Repetition repetition -> {} // of phase 1
    }
  }

  private void commit(Attempt attempt) {
    end(attempt, true, done(attempt, Optional.of(attempt.votes.values())));
  }

  private static Done done(Attempt attempt, Optional<Collection<List<Seen>>> seen) {
    Request request = attempt.request;
    return new Done(
        request.life(),
        request.number(),
        seen.map(parts -> parts.stream().flatMap(List::stream).toList()));
  }

  private void end(Attempt attempt, boolean commit, TransactionReply reply) {
    open.remove(attempt.id);
    ended.put(attempt.id, commit);
    voteTimeouts.forget(attempt.id);
    context.report(
        new Decided(
            attempt.id, commit, attempt.participants(), List.copyOf(attempt.votes.keySet())));
    attempt
        .participants()
        .forEach(participant -> context.send(participant, new Decision(attempt.id, commit)));
    context.send(attempt.client, new Answer(reply));
  }

  /**
   * Responds to a participant that has not received the decision. If the outcome was lost in a
   * crash or dropped by compaction, the participant must ask the others.
   */
  private void sendOutcome(NodeId participant, Txid id) {
    Boolean commit = ended.get(id);
    context.send(participant, commit == null ? new Forgotten(id) : new Decision(id, commit));
  }

  /**
   * Adopts the decision of participants that falsely suspected this coordinator. That happens only
   * if messages are late.
   */
  void learn(Txid id, boolean commit) {
    Attempt attempt = open.get(id);
    if (attempt != null) {
      preCommitPhase.end(id);
      if (commit) {
        commit(attempt);
      } else {
        abortForRetry(attempt);
      }
    }
  }

  void onSuspected(NodeId server) {
    open.values().forEach(attempt -> attempt.down.add(server));
  }

  /** Returns the id of the oldest transaction in progress, or else the next id. */
  Txid oldestOpen() {
    return open.isEmpty() ? new Txid(incarnation, count + 1) : open.firstKey();
  }

  void forgetBelow(LowWaterMarks marks) {
    ended.keySet().removeIf(marks::isAbove);
  }

  int openCount() {
    return open.size();
  }
}
