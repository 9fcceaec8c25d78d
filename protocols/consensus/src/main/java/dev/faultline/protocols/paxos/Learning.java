package dev.faultline.protocols.paxos;

/** From whom learners hear what is chosen (section 2.3). The proposer counts in either case. */
public enum Learning {
  /** From the proposer of the ballot, as a distinguished learner: fewer messages, one step more. */
  FROM_PROPOSER,
  /** From every acceptor: sooner, and as many messages as there are acceptors and learners. */
  FROM_ACCEPTORS
}
