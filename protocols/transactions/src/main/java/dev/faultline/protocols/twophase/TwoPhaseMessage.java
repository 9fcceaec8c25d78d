package dev.faultline.protocols.twophase;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Everything that travels between clients, the coordinator and participants. */
public sealed interface TwoPhaseMessage {
  /**
   * A client asks for a transaction; it repeats the same number until it is answered.
   *
   * @param life a number that the client drew for this life of its: it counts from 1 in each
   * @param age the first number that the transaction had, when it has to be tried again
   */
  record Submit(long life, long number, Optional<Txid> age, List<Item> items)
      implements TwoPhaseMessage {
    public Submit {
      items = List.copyOf(items);
    }
  }

  /**
   * To a client: the transaction is over.
   *
   * @param life of the client that asked: an earlier one counted from 1, too
   * @param seen what it found; empty when the business refused it
   */
  record Done(long life, long number, Optional<List<Seen>> seen) implements TwoPhaseMessage {}

  /**
   * To a client: others were in the way, and nothing has happened. It may ask again.
   *
   * @param life of the client that asked
   * @param age the first number that the transaction had
   */
  record Busy(long life, long number, Txid age) implements TwoPhaseMessage {}

  /** To a client: this server does not coordinate now. */
  record AskElsewhere(long life, long number) implements TwoPhaseMessage {}

  /** Between the servers of the replicated log that the coordinator stands on. */
  sealed interface Inner extends TwoPhaseMessage, Envelope {}

  /** Of Raft. */
  record OfRaft(RaftMessage content) implements Inner {}

  /** Of Multi-Paxos. */
  record OfMultiPaxos(MultiPaxosMessage content) implements Inner {}

  /** About one transaction, between the coordinator and participants. */
  sealed interface About extends TwoPhaseMessage {
    Txid id();
  }

  /**
   * Phase 1: can the participant commit its part?
   *
   * @param age decides who waits for whom
   * @param oldest those before this one were aborted, or committed by all of their participants
   * @param items its part
   * @param participants all of them, who can help each other later
   */
  record Prepare(Txid id, Txid age, Txid oldest, List<Item> items, List<NodeId> participants)
      implements About {
    public Prepare {
      items = List.copyOf(items);
      participants = List.copyOf(participants);
    }
  }

  /** The participant can commit, whatever happens to it, and abort. It found this. */
  record Yes(Txid id, List<Seen> seen) implements About {
    public Yes {
      seen = List.copyOf(seen);
    }
  }

  /** The participant has aborted, because others hold its keys. */
  record Conflict(Txid id) implements About {}

  /** The participant has aborted, because the business refuses. */
  record Refusal(Txid id) implements About {}

  /** Phase 2: what was decided. */
  record Decision(Txid id, boolean commit) implements About {}

  /** The participant has committed, and will never ask. */
  record Acknowledgement(Txid id) implements About {}

  /** A participant that is in doubt asks whoever may know. */
  record Inquiry(Txid id) implements About {}
}
