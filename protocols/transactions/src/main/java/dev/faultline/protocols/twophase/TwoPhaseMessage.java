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

public sealed interface TwoPhaseMessage {
  /**
   * A client's request for a transaction; see {@link
   * dev.faultline.protocols.transactions.commitment.TransactionWire.Request}.
   */
  record Submit(long life, long number, Optional<Txid> age, List<Item> items)
      implements TwoPhaseMessage {
    public Submit {
      items = List.copyOf(items);
    }
  }

  /**
   * To a client: the transaction has finished.
   *
   * @param life the id of the client's incarnation
   * @param seen the values that were read; empty if the application refused
   */
  record Done(long life, long number, Optional<List<Seen>> seen)
      implements TwoPhaseMessage, Response {}

  /**
   * To a client: the transaction was rolled back because of a step of the workflow.
   *
   * @param timedOut false if the step refused
   */
  record Failed(long life, long number, String step, boolean timedOut) implements Response {}

  /** To a client: the values of a read-only vote. Unlike {@link Done}, it follows no log record. */
  record ReadResult(long life, long number, List<Seen> seen) implements TwoPhaseMessage {
    public ReadResult {
      seen = List.copyOf(seen);
    }
  }

  /** The final response to a request, which the coordinator caches for its retries. */
  sealed interface Response extends TwoPhaseMessage {
    long number();
  }

  /**
   * To a client: the attempt was aborted by a conflict or a timeout, and may be retried.
   *
   * @param life the id of the client's incarnation
   * @param age the id of the first attempt
   */
  record Busy(long life, long number, Txid age) implements TwoPhaseMessage {}

  /** To a client: this server is not the coordinator. */
  record AskElsewhere(long life, long number) implements TwoPhaseMessage {}

  /** A message between the servers of the coordinators' replicated log. */
  sealed interface Inner extends TwoPhaseMessage, Envelope {}

  record OfRaft(RaftMessage content) implements Inner {}

  record OfMultiPaxos(MultiPaxosMessage content) implements Inner {}

  /** A message about one transaction, between the coordinator and participants. */
  sealed interface About extends TwoPhaseMessage {
    Txid id();
  }

  /** The read phase, at the weaker isolation levels: asks for values without locking them. */
  record ReadRequest(Txid id, List<String> keys) implements About {
    public ReadRequest {
      keys = List.copyOf(keys);
    }
  }

  /**
   * Asks a participant to execute a step of the workflow, and to keep its locks until the decision.
   *
   * @param age as in {@link Prepare}
   * @param items all steps of this participant
   */
  record ExecuteStep(Txid id, Txid age, String step, List<Item> items) implements About {
    public ExecuteStep {
      items = List.copyOf(items);
    }
  }

  /** A step has ended. Its effect is neither visible nor durable. */
  record StepEnded(Txid id, String step, boolean refused) implements About {}

  /** The values for a {@link ReadRequest}. */
  record ReadResponse(Txid id, List<Seen> seen) implements About {
    public ReadResponse {
      seen = List.copyOf(seen);
    }
  }

  /**
   * Phase 1: asks a participant to prepare and vote.
   *
   * @param age the transaction's priority for wait-die
   * @param oldest earlier transactions were aborted, or committed by all their participants
   * @param items this participant's part
   * @param participants all participants, for cooperative termination
   */
  record Prepare(Txid id, Txid age, Txid oldest, List<Item> items, List<NodeId> participants)
      implements About {
    public Prepare {
      items = List.copyOf(items);
      participants = List.copyOf(participants);
    }
  }

  /** A yes vote: the participant is prepared. It includes the values that were read. */
  record Yes(Txid id, List<Seen> seen) implements About {
    public Yes {
      seen = List.copyOf(seen);
    }
  }

  /**
   * The vote of the only participant of a transaction that writes nothing. It holds no locks, and
   * needs no decision (R*, the READ vote).
   */
  record ReadOnly(Txid id, List<Seen> seen) implements About {
    public ReadOnly {
      seen = List.copyOf(seen);
    }
  }

  /** A no vote, because of a lock conflict or a concurrent write. */
  record Conflict(Txid id) implements About {}

  /** A no vote, because the application refuses, for example for lack of funds. */
  record Refusal(Txid id) implements About {}

  /** Phase 2: the decision. */
  record Decision(Txid id, boolean commit) implements About {
    /** Returns this decision with its commit timestamp, if it has one. */
    About at(Optional<Txid> commitTimestamp) {
      return commitTimestamp.<About>map(timestamp -> new Timestamped(this, timestamp)).orElse(this);
    }
  }

  /** A commit decision under snapshot isolation. Faults select it as any other decision. */
  record Timestamped(Decision content, Txid commitTimestamp) implements About, Envelope {
    @Override
    public Txid id() {
      return content.id();
    }
  }

  /** The participant has durably committed, and will never inquire. */
  record Acknowledgement(Txid id) implements About {}

  /** A participant that is in doubt asks for the decision. */
  record Inquiry(Txid id) implements About {}
}
