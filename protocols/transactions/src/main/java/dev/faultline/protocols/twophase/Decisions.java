package dev.faultline.protocols.twophase;

import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What coordinators must not forget: how many lives they had, which transactions they decided to
 * commit, until all participants have, and what they told each client last.
 */
final class Decisions {
  private long life;

  /** Those that some participant may not know of. */
  private final SortedMap<Txid, Change.Committed> committed = new TreeMap<>();

  private final ReplyCache<Done> answers = new ReplyCache<>();

  /** What is written down. */
  sealed interface Change {
    /**
     * Somebody coordinates from now on, and nobody who did before.
     *
     * @param claim tells it from what the same server began earlier
     */
    record NewLife(NodeId coordinator, long claim) implements Change {}

    record Committed(Txid id, List<NodeId> participants, Session session, Done answer)
        implements Change {
      public Committed {
        participants = List.copyOf(participants);
      }
    }

    /** All participants have committed; nobody will ask (R*). */
    record Ended(Txid id) implements Change {}

    /** What a client was told. */
    record Answered(Session session, Done answer) implements Change {}

    /** How many lives there were. */
    record Lives(long count) implements Change {}
  }

  void apply(Change change) {
    switch (change) {
      case Change.NewLife begun -> life++;
      case Change.Committed decision -> {
        committed.put(decision.id(), decision);
        remember(decision.session(), decision.answer());
      }
      case Change.Ended(Txid id) -> committed.remove(id);
      case Change.Answered(Session session, Done answer) -> remember(session, answer);
      case Change.Lives(long count) -> life = count;
    }
  }

  /** Becomes what it was at the beginning. */
  void clear() {
    life = 0;
    committed.clear();
    answers.clear();
  }

  /** One that the client gave up may end after a later one. */
  private void remember(Session session, Done answer) {
    answers.complete(new RequestId(session, answer.number()), answer);
  }

  /** What leads from nothing to the same; the same on every server that came here. */
  List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.Lives(life));
    changes.addAll(answers.snapshot((id, answer) -> new Change.Answered(id.session(), answer)));
    changes.addAll(committed.values());
    return changes;
  }

  /** The number of the present life, from 1. */
  long life() {
    return life;
  }

  /** What a client was told last. */
  Optional<Done> answer(Session session) {
    return answers.lastReply(session);
  }

  /** The decisions that some participant may not know of. */
  SortedMap<Txid, Change.Committed> committed() {
    return Collections.unmodifiableSortedMap(committed);
  }
}
