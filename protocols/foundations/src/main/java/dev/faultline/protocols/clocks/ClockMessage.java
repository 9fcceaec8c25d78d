package dev.faultline.protocols.clocks;

import dev.faultline.protocols.kit.RequestId;

/** The messages of the protocol {@code logical-clocks}. */
public sealed interface ClockMessage {
  /** From a client. It carries no timestamps: clients are outside the happened-before relation. */
  record Request(RequestId id, TimestampOperation operation) implements ClockMessage {}

  record Reply(RequestId id, Timestamps timestamps) implements ClockMessage {}

  /** From server to server, with the timestamps of its send. It is never retransmitted. */
  record PeerMessage(Timestamps sent) implements ClockMessage {}
}
