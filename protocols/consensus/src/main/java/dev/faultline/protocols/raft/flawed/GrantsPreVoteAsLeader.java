package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftRules;
import java.time.Duration;

/**
 * R42: a heartbeat interval as long as the election timeout is not rejected. The leader infers from
 * its own last heartbeat that there is no leader, and grants pre-votes against itself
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
