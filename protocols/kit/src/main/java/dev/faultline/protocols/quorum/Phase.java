package dev.faultline.protocols.quorum;

/**
 * The phase in which a quorum is used. Only quorums of different phases have to intersect (Howard
 * et al. 2016, section 4).
 */
public enum Phase {
  /** Phase 1 of Paxos, or an election, which learns what earlier ballots may have chosen. */
  PREPARE,
  /** Phase 2 of Paxos, or replication, which chooses a value. */
  ACCEPT
}
