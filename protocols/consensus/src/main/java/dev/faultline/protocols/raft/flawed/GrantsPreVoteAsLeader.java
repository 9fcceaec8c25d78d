package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftRules;
import java.time.Duration;

/**
 * R42: the heartbeat interval may be as long as the election timeout. The leader then concludes
 * from its own old heartbeat that there is no leader, and grants pre-votes to its rivals
 * (daos-stack/raft pull request 70).
 */
final class GrantsPreVoteAsLeader extends RaftRules {
  @Override
  protected Duration heartbeat(RaftConfig config) {
    return config.electionTimeout().max();
  }

  @Override
  protected boolean hearsItself() {
    return false;
  }
}
