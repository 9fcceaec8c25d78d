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
import dev.faultline.protocols.transactions.commitment.Reminders;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.TransactionReply;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Busy;
import dev.faultline.protocols.transactions.commitment.TransactionReply.Done;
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
 * Takes the transactions of clients through the three phases. It keeps nothing on its disk: when it
 * dies, participants finish what it began.
 */
final class Coordinator {
  private final Context<ThreePhaseMessage> context;
  private final Shards shards;
  private final ThreePhaseRules rules;
  private final SecondPhase secondPhase;

  /** Waits for votes. */
  private final Reminders patience;

  private final SortedMap<Txid, Attempt> open = new TreeMap<>();

  /** How those of this life ended, for participants that ask; looked up only. */
  private final Map<Txid, Boolean> ended = new HashMap<>();

  private long life;
  private long count;

  /** A transaction that is being tried. */
  private static final class Attempt {
    private final Txid id;
    private final Txid age;
    private final NodeId client;
    private final Request request;
    private final SortedMap<NodeId, List<Item>> parts;
    private final SortedMap<NodeId, List<Seen>> votes = new TreeMap<>();

    /** From participants that committed the same request for another coordinator. */
    private final SortedMap<NodeId, List<Seen>> repetitions = new TreeMap<>();

    /** Who died meanwhile. */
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

  Coordinator(Server server, Shards shards) {
    this.context = server.context();
    this.shards = shards;
    this.rules = server.rules();
    this.secondPhase = server.secondPhase();
    this.patience = new Reminders(context, "votes", server.config().patience(), this::loseHope);
  }

  /**
   * @param number of this life; no other life of any server has it
   */
  void start(long number) {
    life = number;
  }

  // Phase 1.

  void submit(NodeId client, Request request) {
    Txid id = new Txid(life, ++count);
    Attempt attempt = new Attempt(id, client, request, shards.split(request.items()));
    open.put(id, attempt);
    patience.remind(id);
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
    if (secondPhase.isGoingOn(message.id())) {
      goOn(from, message);
    } else if (attempt != null) {
      count(from, attempt, message);
    } else {
      tell(from, message.id());
    }
  }

  private void count(NodeId from, Attempt attempt, ToCoordinator message) {
    switch (message) {
      case Yes yes -> vote(from, attempt, yes.seen());
      case Conflict conflict -> giveUp(attempt);
      case Refusal refusal -> end(attempt, false, done(attempt, Optional.empty()));
      case Repetition repetition -> repeat(from, attempt, repetition.seen());
      case Acknowledgement acknowledgement -> {} // of phase 2
    }
  }

  private void vote(NodeId participant, Attempt attempt, List<Seen> seen) {
    attempt.votes.put(participant, seen);
    if (rules.mayPreCommit(attempt.participants(), attempt.votes.keySet())) {
      patience.forget(attempt.id);
      secondPhase.begin(
          attempt.id, attempt.participants(), List.of(), attempt.down, () -> commit(attempt));
    }
  }

  /** The request has taken effect before; all participants know what it found then. */
  private void repeat(NodeId participant, Attempt attempt, List<Seen> seen) {
    attempt.repetitions.put(participant, seen);
    if (attempt.repetitions.keySet().containsAll(attempt.parts.keySet())) {
      end(attempt, false, done(attempt, Optional.of(attempt.repetitions.values())));
    }
  }

  /** The time-out action of a coordinator that waits for votes: nobody can have committed (BHG). */
  private void loseHope(Txid id) {
    Attempt attempt = open.get(id);
    if (attempt != null) {
      giveUp(attempt);
    }
  }

  /**
   * Others were in the way, or too slow; the client may try again, and is as old as before then.
   */
  private void giveUp(Attempt attempt) {
    Request request = attempt.request;
    end(attempt, false, new Busy(request.life(), request.number(), attempt.age));
  }

  // Phases 2 and 3.

  private void goOn(NodeId from, ToCoordinator message) {
    switch (message) {
      case Acknowledgement(Txid id) -> secondPhase.acknowledge(from, id);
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
    patience.forget(attempt.id);
    context.report(
        new Decided(
            attempt.id, commit, attempt.participants(), List.copyOf(attempt.votes.keySet())));
    attempt
        .participants()
        .forEach(participant -> context.send(participant, new Decision(attempt.id, commit)));
    context.send(attempt.client, new Answer(reply));
  }

  /** A participant repeats itself: it has not heard the decision. */
  private void tell(NodeId participant, Txid id) {
    Boolean commit = ended.get(id);
    context.send(participant, commit == null ? new Forgotten(id) : new Decision(id, commit));
  }

  /**
   * Participants took this coordinator for dead, and decided. That happens only where messages do
   * not arrive in time.
   */
  void learn(Txid id, boolean commit) {
    Attempt attempt = open.get(id);
    if (attempt != null) {
      secondPhase.end(id);
      if (commit) {
        commit(attempt);
      } else {
        giveUp(attempt);
      }
    }
  }

  /** A server has died. */
  void miss(NodeId server) {
    open.values().forEach(attempt -> attempt.down.add(server));
  }

  /** How many transactions are being tried. */
  int count() {
    return open.size();
  }
}
