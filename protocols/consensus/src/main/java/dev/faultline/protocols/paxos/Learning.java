package dev.faultline.protocols.paxos;

/** How learners learn a chosen value (section 2.3). The proposer always counts acceptances. */
public enum Learning {
  /**
   * Learners hear the value from the ballot's proposer, which acts as the distinguished learner.
   * This takes fewer messages, but one more message delay.
   */
  FROM_PROPOSER,
  /**
   * Learners hear from every acceptor directly. This is faster, but takes one message for each pair
   * of acceptor and learner.
   */
  FROM_ACCEPTORS
}
