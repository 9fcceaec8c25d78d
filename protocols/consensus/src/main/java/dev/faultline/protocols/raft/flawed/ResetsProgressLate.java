package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.Storage;

/**
 * R10: a new leader resets its followers' progress through a message to itself, and uses stale
 * indexes until that arrives (akka-raft issue 58). A sync models that delay here.
 */
final class ResetsProgressLate extends RaftRules {
  @Override
  protected void beginTerm(Storage storage, Runnable forget) {
    storage.save(storage.termAndVote());
    storage.whenDurable(forget);
  }
}
