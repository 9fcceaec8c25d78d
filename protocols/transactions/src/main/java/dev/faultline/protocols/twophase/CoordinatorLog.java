package dev.faultline.protocols.twophase;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.Decisions.Change;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.values.NodeId;
import java.util.List;

/** Notes what the coordinator decides in one of its lives, and writes it down. */
final class CoordinatorLog {
  private final Decisions decisions;
  private final StableLog<Change> stable;

  /**
   * @param decisions of earlier lives, and the beginning of this one
   * @param stable gets all that follows
   */
  CoordinatorLog(Decisions decisions, StableLog<Change> stable) {
    this.decisions = decisions;
    this.stable = stable;
  }

  private void write(Change change) {
    decisions.apply(change);
    stable.append(change);
  }

  /** What is known, whether it is safe already or not. */
  Decisions decisions() {
    return decisions;
  }

  StableLog<?> stable() {
    return stable;
  }

  void commit(Txid id, List<NodeId> participants, Session session, Done answer) {
    write(new Change.Committed(id, participants, session, answer));
  }

  /** A refusal is final too: the client goes on, and what it asked for must never happen. */
  void refuse(Session session, Done answer) {
    write(new Change.Answered(session, answer));
  }

  /** All participants have committed; nobody will ask (R*). */
  void end(Txid id) {
    write(new Change.Ended(id));
  }
}
