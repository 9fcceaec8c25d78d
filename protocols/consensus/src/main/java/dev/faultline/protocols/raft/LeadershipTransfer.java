package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.raft.RaftFact.TransferGivenUp;
import dev.faultline.protocols.raft.RaftFact.TransferStarted;
import dev.faultline.protocols.raft.RaftMessage.TimeoutNow;
import dev.faultline.protocols.replicated.Member;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Leadership transfer (dissertation, section 3.10). The leader stops accepting writes, brings the
 * target's log up to date and sends it TimeoutNow. It aborts the transfer after an election
 * timeout.
 */
final class LeadershipTransfer {
  private final Context<RaftMessage> context;
  private final RaftLog log;
  private final ServerState state;
  private final Replication replication;
  private final Duration timeout;
  private final Timer timer;
  private @Nullable Member target;
  private Runnable onAbort = () -> {};
  private boolean sentTimeoutNow;

  LeadershipTransfer(
      Context<RaftMessage> context,
      RaftConfig config,
      RaftLog log,
      ServerState state,
      Replication replication) {
    this.context = context;
    this.log = log;
    this.state = state;
    this.replication = replication;
    this.timeout = config.electionTimeout().max();
    this.timer = context.timer("leadership transfer", this::abort);
  }

  /**
   * Starts a transfer from this leader to a voter, unless it is already in progress.
   *
   * @param givenUp called if the transfer times out while this server is still leader
   */
  void to(Member successor, Runnable givenUp) {
    if (successor.equals(target)) {
      return;
    }
    target = successor;
    onAbort = givenUp;
    sentTimeoutNow = false;
    context.report(new TransferStarted(state.term(), successor.server()));
    timer.restart(timeout);
    proceed();
  }

  boolean isInProgress() {
    return target != null;
  }

  /** Sends TimeoutNow once the target has the whole log. Call when a match index rises. */
  void proceed() {
    if (target != null
        && !sentTimeoutNow
        && replication.matchIndex(target.server()) == log.lastIndex()) {
      sentTimeoutNow = true;
      replication.handOver();
      context.send(target.server(), new TimeoutNow(state.term(), target.disk()));
    }
  }

  /** Cancels the transfer because this server is no longer leader. */
  void stop() {
    target = null;
    timer.cancel();
  }

  private void abort() {
    if (target != null) {
      context.report(new TransferGivenUp(state.term(), target.server()));
      target = null;
      onAbort.run();
    }
  }
}
