package dev.faultline.protocols.multipaxos;

import dev.faultline.order.Order;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** Everything that travels between servers, and between servers and clients. */
@API(status = API.Status.STABLE)
public sealed interface MultiPaxosMessage {
  /** Between servers. */
  sealed interface Internal extends MultiPaxosMessage {}

  /** Asks an acceptor; whoever sends it leads, or wants to, under its ballot. */
  sealed interface Request extends Internal {
    /** The disk of the member that it is for. */
    long disk();

    Ballot ballot();
  }

  /** What an acceptor answers. */
  sealed interface Answer extends Internal {
    /** The disk of the member that answers. */
    long disk();
  }

  /**
   * Phase 1a, once for all slots (Simple, section 3).
   *
   * @param firstSlot the first for which it is; the sender knows what was chosen in those before
   * @param handedOver the ballot of the leader that told the sender to stand; {@link Ballot#NONE}
   *     when none did
   */
  record Prepare(long disk, Ballot ballot, long firstSlot, Ballot handedOver) implements Request {}

  /**
   * Asks whether the receiver would make a promise. Nobody's promises change for this (as Raft's
   * pre-vote: Ongaro's dissertation, section 9.6).
   */
  record Canvass(long disk, Ballot ballot) implements Request {}

  /**
   * The answer to a canvass.
   *
   * @param ballot as asked
   * @param promised the highest ballot that the sender has promised
   */
  record Encouraged(long disk, Ballot ballot, Ballot promised, boolean granted) implements Answer {}

  /** The leader asks a member to take over (as in Raft: Ongaro's dissertation, section 3.10). */
  record StandNow(long disk, Ballot ballot) implements Request {}

  /**
   * Phase 1b: the sender accepts nothing any more under a lower ballot.
   *
   * @param firstSlot as asked
   * @param chosen up to here the sender knows what was chosen
   * @param learned what was chosen in {@code firstSlot} and after it, as much as fits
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

  /** What an acceptor accepted in a slot. */
  record InSlot(long slot, Acceptance acceptance) {}

  /**
   * Phase 2a for a batch of slots, or a heartbeat when it is empty.
   *
   * @param values of {@code firstSlot} and those after it
   * @param chosen up to here the leader knows what was chosen
   * @param round counts the leader's rounds of heartbeats; the answer repeats it
   */
  record Accept(
      long disk, Ballot ballot, long firstSlot, List<Command> values, long chosen, long round)
      implements Request {
    public Accept {
      values = List.copyOf(values);
    }
  }

  /**
   * Phase 2b: the sender accepted a batch, durably, but for what it knows to be chosen otherwise or
   * has in a snapshot.
   *
   * @param firstSlot of what it accepted
   * @param count how many slots there are
   * @param chosen up to here the sender knows what was chosen
   */
  record Accepted(long disk, Ballot ballot, long firstSlot, int count, long chosen, long round)
      implements Answer {}

  /**
   * The sender has promised otherwise (Simple, section 2.2: to tell it is not needed for safety).
   *
   * @param promised to which ballot
   */
  record Rejected(long disk, Ballot promised) implements Answer {}

  /**
   * The sender lacks what was chosen from a slot on.
   *
   * @param number of the question; the answer repeats it
   * @param from where it goes on in a snapshot, if it needs one
   */
  record Learn(long number, long firstSlot, Piece from) implements Internal {}

  /**
   * A place in a snapshot.
   *
   * @param slot that the snapshot stands for
   * @param offset in its items
   */
  record Piece(long slot, int offset) {}

  /**
   * Part of a snapshot, for a server that lacks slots which are not kept any more.
   *
   * @param number of the question
   * @param part of which the first item is at the place
   * @param complete does the snapshot end with this?
   */
  record SnapshotPart(long number, Piece place, Snapshot part, boolean complete, long chosen)
      implements Internal {}

  /**
   * What was chosen.
   *
   * @param number of the question; {@link #UNASKED} when there was none
   * @param values of {@code firstSlot} and those after it
   * @param chosen up to here the sender knows what was chosen
   */
  record Learned(long number, long firstSlot, List<Command> values, long chosen)
      implements Internal {
    /** The number of what is told to those who did not ask. */
    static final long UNASKED = 0;

    public Learned {
      values = List.copyOf(values);
    }
  }

  /**
   * A server asks the leader which slots it must have executed to answer reads that came before (as
   * in Raft: Ongaro's dissertation, section 6.4).
   *
   * @param ballot of the leader
   * @param number of the question; the answer repeats it
   */
  record AskReadSlot(Ballot ballot, long number) implements Internal {}

  /**
   * The leader's answer.
   *
   * @param slot the last that the server must have executed
   */
  record ReadSlot(Ballot ballot, long number, long slot) implements Internal {}

  /** Between the operator's node and servers. */
  sealed interface Operators extends MultiPaxosMessage {}

  /**
   * The operator asks the leader for something.
   *
   * @param number of the order; the answer repeats it
   */
  record Ask(long number, Order order) implements Operators {}

  /** The leader asks a server that shall become a member which disk it has. */
  record WhichDisk() implements Operators {}

  /** The answer. */
  record DiskIs(long disk) implements Operators {}

  /** It is as the operator wants it. */
  record Carried(long number) implements Operators {}

  /** It never will be. */
  record Refused(long number, String why) implements Operators {}

  /** The server does not lead. */
  record AskElsewhere(long number, Optional<NodeId> hint) implements Operators {}

  /**
   * A client asks for an operation.
   *
   * @param sequence number of the operation in its session; the answer repeats it
   */
  record ClientRequest(Session session, long sequence, Object operation)
      implements MultiPaxosMessage {}

  /**
   * A client asks for a session.
   *
   * @param session the client's own, which the answer repeats
   * @param sequence number of the operation that waits for it; the answer repeats that too
   */
  record SessionRequest(Session session, long sequence) implements MultiPaxosMessage {}

  /** To a client. */
  sealed interface Reply extends MultiPaxosMessage {}

  /** The operation took effect. */
  record Result(Session session, long sequence, Object result) implements Reply {}

  /** A slot opened a session. */
  record SessionOpened(Session session, long sequence, Session opened) implements Reply {}

  /** The session has expired; whether the operation took effect before, nobody knows. */
  record SessionExpired(Session session, long sequence) implements Reply {}

  /**
   * The server does not lead, or no longer; whether the operation takes effect is open.
   *
   * @param hint who may be leading
   */
  record NotLeader(Session session, long sequence, Optional<NodeId> hint) implements Reply {}
}
