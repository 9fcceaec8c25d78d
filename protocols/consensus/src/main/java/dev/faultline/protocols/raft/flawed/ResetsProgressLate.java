package dev.faultline.protocols.raft.flawed;

import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.raft.Storage;

/**
 * R10: a new leader resets its followers' progress asynchronously, and uses stale indexes until
 * then (akka-raft issue 58). The original sends itself a message; here a disk sync causes the
 * delay.
 */
final class ResetsProgressLate extends RaftRules {
  @Override
  protected void beginTerm(Storage storage, Runnable forget) {
    storage.save(storage.termAndVote());
    storage.whenDurable(forget);
  }
}
