package dev.faultline.protocols.coordination;

import dev.faultline.values.NodeId;

/** The operations of the replicated state machine. */
public sealed interface TreeCommand {
  /** Opens a session, whose id is the revision of this command. */
  record Open(NodeId client) implements TreeCommand {}

  /**
   * A heartbeat. It does not change the tree, so it is served like a linearizable read: by a server
   * that has confirmed its leadership.
   *
   * @param delivered the number of the last notification that the client has delivered
   */
  record KeepAlive(long session, long delivered) implements TreeCommand {}

  /**
   * @param delivered the number of the last notification that the client has delivered
   */
  record Call(long session, long delivered, Request request) implements TreeCommand {}

  /**
   * A new leader takes over session expiry from all earlier leaders.
   *
   * @param claim a random id by which the leader recognizes its own command
   */
  record TakeOffice(long claim) implements TreeCommand {}

  /**
   * Expires a session that was not renewed within its lease.
   *
   * @param office the number of leader takeovers when the expiry was proposed; the command is
   *     ignored if there has been another since
   */
  record Expire(long office, long session) implements TreeCommand {}
}
