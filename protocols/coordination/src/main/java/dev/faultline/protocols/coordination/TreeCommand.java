package dev.faultline.protocols.coordination;

import dev.faultline.values.NodeId;

/** The operations of the replicated state machine. */
public sealed interface TreeCommand {
  /** A client begins a session, whose number is the revision of this command. */
  record Open(NodeId client) implements TreeCommand {}

  /**
   * A heartbeat. It changes nothing in the tree, and is answered as reads are: by a server that is
   * sure to lead.
   *
   * @param delivered the number of the last notice that the client has handed on
   */
  record KeepAlive(long session, long delivered) implements TreeCommand {}

  /**
   * @param delivered the number of the last notice that the client has handed on
   */
  record Call(long session, long delivered, Request request) implements TreeCommand {}

  /**
   * A leader keeps the time of sessions from now on, and nobody who did before.
   *
   * @param claim tells it from all others
   */
  record TakeOffice(long claim) implements TreeCommand {}

  /**
   * A session has been silent for a lease.
   *
   * @param office of the leader that says so; the word of an earlier one is void
   */
  record Expire(long office, long session) implements TreeCommand {}
}
