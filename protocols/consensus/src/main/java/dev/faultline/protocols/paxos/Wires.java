package dev.faultline.protocols.paxos;

import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.values.NodeId;

/** How the parts of a server reach those of others. What is sent may be lost. */
public interface Wires {
  /** A proposer asks the acceptors. */
  void ask(ToAcceptor request);

  /** A proposer has run out of patience with its last request about a key. */
  void silent(String key);

  /** An acceptor answers a request of a proposer. */
  void answer(NodeId proposer, ToAcceptor request, FromAcceptor answer);

  /** This server counted that a proposal is chosen. */
  void chosen(String key, Proposal proposal);

  /** A proposer answers a client. */
  void answer(NodeId client, PaxosMessage.Answer answer);
}
