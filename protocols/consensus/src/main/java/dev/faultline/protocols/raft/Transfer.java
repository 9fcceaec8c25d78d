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
 * A leader hands over to another server: dissertation, section 3.10. It takes no more writes,
 * brings the other's log up to date, and tells it to stand for election at once. When nothing has
 * come of it after an election timeout, it goes on as leader.
 */
final class Transfer {
  private final Context<RaftMessage> context;
  private final RaftLog log;
  private final ServerState state;
  private final Replication replication;
  private final Duration patience;
  private final Timer timer;
  private @Nullable Member target;
  private Runnable whenGivenUp = () -> {};
  private boolean told;

  Transfer(
      Context<RaftMessage> context,
      RaftConfig config,
      RaftLog log,
      ServerState state,
      Replication replication) {
    this.context = context;
    this.log = log;
    this.state = state;
    this.replication = replication;
    this.patience = config.electionTimeout().max();
    this.timer = context.timer("leadership transfer", this::giveUp);
  }

  /**
   * Starts to hand over to a voter, unless that is under way; this server leads.
   *
   * @param givenUp called when nothing has come of it, and this server still leads
   */
  void to(Member successor, Runnable givenUp) {
    if (successor.equals(target)) {
      return;
    }
    target = successor;
    whenGivenUp = givenUp;
    told = false;
    context.report(new TransferStarted(state.term(), successor.server()));
    timer.restart(patience);
    proceed();
  }

  /** Is the leader about to hand over? */
  boolean isUnderWay() {
    return target != null;
  }

  /** Tells the successor once it has the whole log; call it when a follower's log grew. */
  void proceed() {
    if (target != null && !told && replication.matchIndex(target.server()) == log.lastIndex()) {
      told = true;
      replication.handOver();
      context.send(target.server(), new TimeoutNow(state.term(), target.disk()));
    }
  }

  /** The server leads no more. */
  void stop() {
    target = null;
    timer.cancel();
  }

  private void giveUp() {
    if (target != null) {
      context.report(new TransferGivenUp(state.term(), target.server()));
      target = null;
      whenGivenUp.run();
    }
  }
}
