package dev.faultline.protocols.coordination;

import dev.faultline.values.NodeId;

/** The operations of the replicated state machine. */
public sealed interface TreeCommand {
  /** Opens a session, whose id is the revision of this command. */
  record Open(NodeId client) implements TreeCommand {}

  /**
   * A heartbeat, served like a linearizable read: by a server that has confirmed its leadership.
   * {@code delivered} is the number of the client's last delivered notification.
   */
  record KeepAlive(long session, long delivered) implements TreeCommand {}

  /** A session's request; {@code delivered} acknowledges the notifications up to that number. */
  record Call(long session, long delivered, Request request) implements TreeCommand {}

  /** A new leader takes over session expiry. It recognizes its command by the random claim. */
  record TakeOffice(long claim) implements TreeCommand {}

  /**
   * Expires a session that was not renewed in time. {@code office} is the number of leader
   * takeovers when this was proposed; the command is ignored if there has been another since.
   */
  record Expire(long office, long session) implements TreeCommand {}
}
