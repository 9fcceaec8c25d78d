package dev.faultline.protocols.twophase;

import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Response;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The coordinator's durable state: its term, commit decisions until all participants have
 * acknowledged them, and the reply cache.
 */
final class CoordinatorDurableState {
  private long incarnation;
  private final SortedMap<Txid, Change.Committed> committed = new TreeMap<>();
  private final SortedMap<Txid, Txid> commitTimestamps = new TreeMap<>();
  private final ReplyCache<Response> answers = new ReplyCache<>();

  sealed interface Change {
    /**
     * A new coordinator term, which fences off earlier ones.
     *
     * @param claim a random id that distinguishes this proposal from earlier ones of the same
     *     server
     */
    record NewLife(NodeId coordinator, long claim) implements Change {}

    record Committed(Txid id, List<NodeId> participants, Session session, Done answer)
        implements Change {
      public Committed {
        participants = List.copyOf(participants);
      }

      /** Returns this decision with its commit timestamp, if it has one. */
      Change at(Optional<Txid> commitTimestamp) {
        return commitTimestamp
            .<Change>map(timestamp -> new CommittedAt(this, timestamp))
            .orElse(this);
      }
    }

    record CommittedAt(Committed decision, Txid timestamp) implements Change {}

    /** The end record: all participants have committed, so none will inquire (R*). */
    record Ended(Txid id) implements Change {}

    record Answered(Session session, Response answer) implements Change {}

    /** The current term, in a snapshot. */
    record Lives(long count) implements Change {}
  }

  void apply(Change change) {
    switch (change) {
      case Change.NewLife begun -> incarnation++;
      case Change.Committed decision -> {
        committed.put(decision.id(), decision);
        remember(decision.session(), decision.answer());
      }
      case Change.CommittedAt(Change.Committed decision, Txid timestamp) -> {
        apply(decision);
        commitTimestamps.put(decision.id(), timestamp);
      }
      case Change.Ended(Txid id) -> {
        committed.remove(id);
        commitTimestamps.remove(id);
      }
      case Change.Answered(Session session, Response answer) -> remember(session, answer);
      case Change.Lives(long count) -> incarnation = count;
    }
  }

  void clear() {
    incarnation = 0;
    committed.clear();
    commitTimestamps.clear();
    answers.clear();
  }

  /** Caches a response, unless a later request of the session has finished first. */
  private void remember(Session session, Response answer) {
    answers.complete(new RequestId(session, answer.number()), answer);
  }

  /** Returns a snapshot: changes that rebuild this state, in the same order on every replica. */
  List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.Lives(incarnation));
    changes.addAll(answers.snapshot((id, answer) -> new Change.Answered(id.session(), answer)));
    committed.forEach((id, decision) -> changes.add(decision.at(commitTimestamp(id))));
    return changes;
  }

  /** Returns the current term, from 1. */
  long incarnation() {
    return incarnation;
  }

  /** Returns the last response to a client. */
  Optional<Response> answer(Session session) {
    return answers.lastReply(session);
  }

  /** Returns the timestamp of one of the {@link #committed} transactions, if it has one. */
  Optional<Txid> commitTimestamp(Txid id) {
    return Optional.ofNullable(commitTimestamps.get(id));
  }

  /** Returns the commit decisions that are not fully acknowledged. */
  SortedMap<Txid, Change.Committed> committed() {
    return Collections.unmodifiableSortedMap(committed);
  }
}
