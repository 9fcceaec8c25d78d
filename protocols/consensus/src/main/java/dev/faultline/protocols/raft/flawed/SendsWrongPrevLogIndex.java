package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R09: the previous index of the second entry is sent as 0, as if the log were empty (akka-raft
 * issue 58).
 */
final class SendsWrongPrevLogIndex extends RaftRules {
  @Override
  protected long previousIndex(long nextIndex) {
    return nextIndex == 2 ? 0 : nextIndex - 1;
  }
}
