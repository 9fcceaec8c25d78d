package dev.faultline.protocols.threephase;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.TransactionReply;
import dev.faultline.protocols.transactions.commitment.TransactionWire;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;

public sealed interface ThreePhaseMessage {
  record Submit(TransactionWire.Request request) implements ThreePhaseMessage {}

  record Answer(TransactionReply reply) implements ThreePhaseMessage {}

  record Heartbeat() implements ThreePhaseMessage {}

  /** A heartbeat with the sender's low-water marks; sent only if logs are compacted. */
  record HeartbeatWithMarks(Heartbeat content, LowWaterMarks marks)
      implements ThreePhaseMessage, Envelope {}

  /** A message to a participant about one transaction. */
  sealed interface ToParticipant extends ThreePhaseMessage {
    Txid id();
  }

  /** A message from a participant to the coordinator of a transaction. */
  sealed interface ToCoordinator extends ThreePhaseMessage {
    Txid id();
  }

  /**
   * Phase 1: asks a participant to prepare and vote.
   *
   * @param age the transaction's priority for wait-die
   * @param session with {@code number}, identifies the request, which may be retried at another
   *     coordinator
   * @param items this participant's part
   */
  record Prepare(
      Txid id, Txid age, Session session, long number, List<Item> items, List<NodeId> participants)
      implements ToParticipant {
    public Prepare {
      items = List.copyOf(items);
      participants = List.copyOf(participants);
    }
  }

  /** A yes vote: the participant is prepared. It includes the values that were read. */
  record Yes(Txid id, List<Seen> seen) implements ToCoordinator {
    public Yes {
      seen = List.copyOf(seen);
    }
  }

  /** A no vote, because of a lock conflict. */
  record Conflict(Txid id) implements ToCoordinator {}

  /** A no vote, because the application refuses, for example for lack of funds. */
  record Refusal(Txid id) implements ToCoordinator {}

  /**
   * A no vote, because the participant committed the same request under another coordinator. It
   * includes the values that were read then.
   */
  record Repetition(Txid id, List<Seen> seen) implements ToCoordinator {
    public Repetition {
      seen = List.copyOf(seen);
    }
  }

  /** Phase 2: all voted yes, and the transaction will commit unless every pre-commit is lost. */
  record PreCommit(Txid id) implements ToParticipant {}

  /** The participant has durably pre-committed. */
  record Acknowledgement(Txid id) implements ToCoordinator {}

  /** Phase 3: the decision. */
  record Decision(Txid id, boolean commit) implements ToParticipant {}

  /** The coordinator has lost the transaction in a crash, or has dropped its outcome. */
  record Forgotten(Txid id) implements ToParticipant {}

  /** A new coordinator asks for a participant's state. */
  record StateRequest(Txid id) implements ToParticipant {}

  /**
   * A participant's state, which also asks for the decision if there is one.
   *
   * @param wasDown whether it has restarted since it voted, and so may have missed a decision
   */
  record State(Txid id, Progress progress, boolean wasDown) implements ToParticipant {}
}
