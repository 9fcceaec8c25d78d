package dev.faultline.protocols.logs;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.raft.RaftMessage;

/** An envelope for a message of the protocol that replicates the log. */
public sealed interface LogMessage extends Envelope {
  /** Wraps a Raft message. */
  record OfRaft(RaftMessage content) implements LogMessage {}

  /** Wraps a Multi-Paxos message. */
  record OfMultiPaxos(MultiPaxosMessage content) implements LogMessage {}
}
