package dev.faultline.protocols.threephase;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.TransactionReply;
import dev.faultline.protocols.transactions.commitment.TransactionWire;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;

/** Everything that travels between clients and servers. */
public sealed interface ThreePhaseMessage {
  /** A client asks for a transaction. */
  record Submit(TransactionWire.Request request) implements ThreePhaseMessage {}

  /** To a client. */
  record Answer(TransactionReply reply) implements ThreePhaseMessage {}

  /** The server is up. */
  record Heartbeat() implements ThreePhaseMessage {}

  /** About one transaction, from its coordinator to a participant. */
  sealed interface ToParticipant extends ThreePhaseMessage {
    Txid id();
  }

  /** About one transaction, from a participant to its coordinator. */
  sealed interface ToCoordinator extends ThreePhaseMessage {
    Txid id();
  }

  /**
   * Phase 1: can the participant commit its part?
   *
   * @param age decides who waits for whom
   * @param session of the client that asked, with the number of its request: it may ask another
   *     coordinator for the same
   * @param items its part
   * @param participants all of them
   */
  record Prepare(
      Txid id, Txid age, Session session, long number, List<Item> items, List<NodeId> participants)
      implements ToParticipant {
    public Prepare {
      items = List.copyOf(items);
      participants = List.copyOf(participants);
    }
  }

  /** The participant can commit, whatever happens to it, and abort. It found this. */
  record Yes(Txid id, List<Seen> seen) implements ToCoordinator {
    public Yes {
      seen = List.copyOf(seen);
    }
  }

  /** The participant has aborted, because others hold its keys. */
  record Conflict(Txid id) implements ToCoordinator {}

  /** The participant has aborted, because the business refuses. */
  record Refusal(Txid id) implements ToCoordinator {}

  /**
   * The participant has aborted, because it committed the same request for another coordinator. It
   * found this then.
   */
  record Repetition(Txid id, List<Seen> seen) implements ToCoordinator {
    public Repetition {
      seen = List.copyOf(seen);
    }
  }

  /** Phase 2: all have voted for the transaction, and it will be committed unless all forget. */
  record PreCommit(Txid id) implements ToParticipant {}

  /** The participant will not forget that. */
  record Acknowledgement(Txid id) implements ToCoordinator {}

  /** Phase 3: what was decided. */
  record Decision(Txid id, boolean commit) implements ToParticipant {}

  /** The coordinator was down, and knows nothing of the transaction any more. */
  record Forgotten(Txid id) implements ToParticipant {}

  /** A participant that took over from a dead coordinator asks how far the others are. */
  record StateRequest(Txid id) implements ToParticipant {}

  /**
   * A participant is so far, and wants to know the decision if there is one.
   *
   * @param wasDown since it voted: what was decided meanwhile passed it by
   */
  record State(Txid id, Progress progress, boolean wasDown) implements ToParticipant {}
}
