package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;

/**
 * R09: the index before the second entry is told as the one before the first, as if the log were
 * empty (akka-raft issue 58).
 */
final class ConfusesFirstEntry extends RaftRules {
  @Override
  protected long previousIndex(long nextIndex) {
    return nextIndex == 2 ? 0 : nextIndex - 1;
  }
}
