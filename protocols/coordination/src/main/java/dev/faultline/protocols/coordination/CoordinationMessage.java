package dev.faultline.protocols.coordination;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.logs.LogMessage;

/** The messages between the servers of the coordination service and their clients. */
public sealed interface CoordinationMessage {
  /** Wraps a message of the replicated log, which also carries calls, heartbeats and responses. */
  record OfLog(LogMessage content) implements CoordinationMessage, Envelope {}

  /** A watch notification. If it is lost, the next response to the session repeats it. */
  record Notify(long session, Notice notice) implements CoordinationMessage {}
}
