package dev.faultline.protocols.paxos;

/** How learners learn a chosen value (section 2.3). The proposer always counts acceptances. */
public enum Learning {
  /** From the proposer of the ballot, as a distinguished learner: fewer messages, one step more. */
  FROM_PROPOSER,
  /** From every acceptor: faster, but one message for each pair of acceptor and learner. */
  FROM_ACCEPTORS
}
