package dev.faultline.protocols.coordination;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.logs.LogMessage;

/** What the servers of the coordination service and their clients send. */
public sealed interface CoordinationMessage {
  /** Of the log, which carries calls, heartbeats and their answers too. */
  record OfLog(LogMessage content) implements CoordinationMessage, Envelope {}

  /** A watch has fired. If this is lost, the next answer to the session tells the same. */
  record Notify(long session, Notice notice) implements CoordinationMessage {}
}
