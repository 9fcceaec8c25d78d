package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R09: a leader sends the second log entry with {@code prevLogIndex} 0, as if it were the first
 * (akka-raft issue 58).
 */
final class SendsWrongPrevLogIndex extends RaftRules {
  @Override
  protected long previousIndex(long nextIndex) {
    return nextIndex == 2 ? 0 : nextIndex - 1;
  }
}
