package dev.faultline.protocols.logs;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.raft.RaftMessage;

/** An envelope for a message of the protocol that replicates the log. */
public sealed interface LogMessage extends Envelope {
  record OfRaft(RaftMessage content) implements LogMessage {}

  record OfMultiPaxos(MultiPaxosMessage content) implements LogMessage {}
}
