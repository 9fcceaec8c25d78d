package dev.faultline.protocols.logs;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.raft.RaftMessage;

/** A message of whichever protocol keeps the log. */
public sealed interface LogMessage extends Envelope {
  /** Of Raft. */
  record OfRaft(RaftMessage content) implements LogMessage {}

  /** Of Multi-Paxos. */
  record OfMultiPaxos(MultiPaxosMessage content) implements LogMessage {}
}
