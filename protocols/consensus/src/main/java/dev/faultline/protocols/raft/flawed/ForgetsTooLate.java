package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.Storage;

/**
 * R10: a new leader asks itself in a message to forget what it knew of its followers, and what
 * arrives before that message goes by old indexes (akka-raft issue 58). The message is a sync here.
 */
final class ForgetsTooLate extends RaftRules {
  @Override
  protected void beginTerm(Storage storage, Runnable forget) {
    storage.save(storage.termAndVote());
    storage.whenDurable(forget);
  }
}
