package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftRules;
import java.time.Duration;

/**
 * R42: a heartbeat no shorter than the election timeout, which nobody refuses. A leader judges by
 * its last heartbeat whether there is a leader, finds none, and grants pre-votes against itself
 * (daos-stack/raft pull request 70).
 */
final class ForgetsThatItLeads extends RaftRules {
  @Override
  protected Duration heartbeat(RaftConfig config) {
    return config.electionTimeout().max();
  }

  @Override
  protected boolean hearsItself() {
    return false;
  }
}
