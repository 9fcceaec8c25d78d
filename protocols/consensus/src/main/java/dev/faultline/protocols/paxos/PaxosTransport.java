package dev.faultline.protocols.paxos;

import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.values.NodeId;

/** The transport between the Paxos roles of different servers. It may lose messages. */
public interface PaxosTransport {
  /** Sends a proposer's request to the acceptors. */
  void ask(ToAcceptor request);

  /** Called when a proposer's last request for a key times out. */
  void silent(String key);

  /** Sends an acceptor's response to a proposer. */
  void answer(NodeId proposer, ToAcceptor request, FromAcceptor answer);

  /** Called when this server has counted a quorum of acceptances for a proposal. */
  void chosen(String key, Proposal proposal);

  /** Sends the decided value to a client. */
  void answer(NodeId client, PaxosMessage.Answer answer);
}
