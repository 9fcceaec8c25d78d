package dev.faultline.protocols.quorum;

import org.apiguardian.api.API;

/**
 * What a quorum is for. Only quorums of different phases have to intersect (Howard et al. 2016,
 * section 4).
 */
@API(status = API.Status.STABLE)
public enum Phase {
  /** Phase 1 of Paxos, an election: it learns what earlier ballots may have chosen. */
  PREPARE,
  /** Phase 2 of Paxos, replication: it chooses. */
  ACCEPT
}
