package dev.faultline.protocols.multipaxos;

import dev.faultline.order.Order;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The messages between servers, and between servers and clients. */
public sealed interface MultiPaxosMessage {
  /** A message between servers. */
  sealed interface Internal extends MultiPaxosMessage {}

  /** A request from a leader or candidate to an acceptor. */
  sealed interface Request extends Internal {
    /** Returns the disk ID of the intended recipient. */
    long disk();

    Ballot ballot();
  }

  /** A response from an acceptor. */
  sealed interface Answer extends Internal {
    /** Returns the disk ID of the responding member. */
    long disk();
  }

  /**
   * Phase 1a, once for all slots (Paxos Made Simple, section 3).
   *
   * @param firstSlot the first slot that the sender does not know to be chosen
   * @param handedOver the ballot of the leader that is transferring leadership to the sender, or
   *     {@link Ballot#NONE}
   */
  record Prepare(long disk, Ballot ballot, long firstSlot, Ballot handedOver) implements Request {}

  /**
   * A pre-vote request: asks whether the receiver would promise, without changing any promise (as
   * in Raft: Ongaro's dissertation, section 9.6).
   */
  record Canvass(long disk, Ballot ballot) implements Request {}

  /**
   * A pre-vote response.
   *
   * @param ballot copied from the request
   * @param promised the highest ballot that the sender has promised
   */
  record Encouraged(long disk, Ballot ballot, Ballot promised, boolean granted) implements Answer {}

  /** The leader asks a member to take over (as in Raft: Ongaro's dissertation, section 3.10). */
  record StandNow(long disk, Ballot ballot) implements Request {}

  /**
   * Phase 1b: the sender promises to accept nothing under a lower ballot.
   *
   * @param firstSlot copied from the request
   * @param chosen the last slot that the sender knows to be chosen
   * @param learned the chosen values from {@code firstSlot} on, as many as fit
   * @param accepted what the sender accepted in later slots than {@code chosen}
   */
  record Promise(
      long disk,
      Ballot ballot,
      long firstSlot,
      long chosen,
      List<Command> learned,
      List<InSlot> accepted)
      implements Answer {
    public Promise {
      learned = List.copyOf(learned);
      accepted = List.copyOf(accepted);
    }
  }

  /** An acceptance together with its slot. */
  record InSlot(long slot, Acceptance acceptance) {}

  /**
   * Phase 2a for a batch of slots, or a heartbeat when the batch is empty.
   *
   * @param values the values of consecutive slots, starting at {@code firstSlot}
   * @param chosen the last slot that the leader knows to be chosen
   * @param round the leader's heartbeat round; echoed in the response
   */
  record Accept(
      long disk, Ballot ballot, long firstSlot, List<Command> values, long chosen, long round)
      implements Request {
    public Accept {
      values = List.copyOf(values);
    }
  }

  /**
   * Phase 2b: the sender durably accepted a batch, except for slots that it has compacted or knows
   * to be chosen with another value.
   *
   * @param firstSlot the first accepted slot
   * @param count the number of accepted slots
   * @param chosen the last slot that the sender knows to be chosen
   */
  record Accepted(long disk, Ballot ballot, long firstSlot, int count, long chosen, long round)
      implements Answer {}

  /**
   * Rejects a request because the sender has promised a higher ballot. It is an optimization, not
   * needed for safety (Paxos Made Simple, section 2.2).
   *
   * @param promised the ballot that the sender promised
   */
  record Rejected(long disk, Ballot promised) implements Answer {}

  /**
   * A catch-up request for the chosen values from a slot on.
   *
   * @param number the request ID, echoed in the response
   * @param from where to resume, if the sender needs a snapshot
   */
  record Learn(long number, long firstSlot, Piece from) implements Internal {}

  /**
   * The position of a chunk in a snapshot.
   *
   * @param slot the last slot that the snapshot covers
   * @param offset the index of the chunk's first item
   */
  record Piece(long slot, int offset) {}

  /**
   * A snapshot chunk, for a server that lacks compacted slots.
   *
   * @param number the request ID
   * @param part the items starting at {@code place}
   * @param complete whether this is the last chunk
   */
  record SnapshotPart(long number, Piece place, Snapshot part, boolean complete, long chosen)
      implements Internal {}

  /**
   * A catch-up response with chosen values.
   *
   * @param number the request ID, or {@link #UNASKED}
   * @param values the values of consecutive slots, starting at {@code firstSlot}
   * @param chosen the last slot that the sender knows to be chosen
   */
  record Learned(long number, long firstSlot, List<Command> values, long chosen)
      implements Internal {
    /** The request ID of an unsolicited message. */
    static final long UNASKED = 0;

    public Learned {
      values = List.copyOf(values);
    }
  }

  /**
   * A ReadIndex request: a follower asks the leader which slot it must execute before it serves its
   * pending reads (as in Raft: Ongaro's dissertation, section 6.4).
   *
   * @param ballot the leader's ballot
   * @param number the request ID, echoed in the response
   */
  record AskReadSlot(Ballot ballot, long number) implements Internal {}

  /**
   * The leader's response to {@link AskReadSlot}.
   *
   * @param slot the slot that the follower must execute before it serves the reads
   */
  record ReadSlot(Ballot ballot, long number, long slot) implements Internal {}

  /** A message about an admin command: the command, its response, or a disk ID query. */
  sealed interface Operators extends MultiPaxosMessage {}

  /**
   * An admin command for the leader.
   *
   * @param number the command's ID, echoed in the response
   */
  record Ask(long number, Order order) implements Operators {}

  /** The leader asks a joining server for its disk ID. */
  record WhichDisk() implements Operators {}

  /** The response to {@link WhichDisk}. */
  record DiskIs(long disk) implements Operators {}

  /** The admin command has been carried out. */
  record Carried(long number) implements Operators {}

  /** The admin command was refused and will not be carried out. */
  record Refused(long number, String why) implements Operators {}

  /** Redirects the admin client, because the server is not the leader. */
  record AskElsewhere(long number, Optional<NodeId> hint) implements Operators {}

  /**
   * A client asks for an operation.
   *
   * @param sequence the number of the operation in its session; echoed in the response
   */
  record ClientRequest(Session session, long sequence, Object operation)
      implements MultiPaxosMessage {}

  /**
   * A client asks the leader to register a session.
   *
   * @param session the client's provisional session, echoed in the response
   * @param sequence the sequence number of the operation that waits for the session, also echoed
   */
  record SessionRequest(Session session, long sequence) implements MultiPaxosMessage {}

  /** A response to a client. */
  sealed interface Reply extends MultiPaxosMessage {}

  /** The operation took effect. */
  record Result(Session session, long sequence, Object result) implements Reply {}

  /** The requested session was opened. */
  record SessionOpened(Session session, long sequence, Session opened) implements Reply {}

  /** The session has expired. It is unknown whether the operation took effect earlier. */
  record SessionExpired(Session session, long sequence) implements Reply {}

  /**
   * The server is not the leader, or no longer. The operation may still take effect.
   *
   * @param hint the presumed leader
   */
  record NotLeader(Session session, long sequence, Optional<NodeId> hint) implements Reply {}
}
