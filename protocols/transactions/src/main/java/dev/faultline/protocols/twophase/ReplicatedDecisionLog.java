package dev.faultline.protocols.twophase;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.twophase.CoordinatorDurableState.Change;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Appends one coordinator's changes to the replicated log. A change is durable once this server,
 * the leader, has applied its log entry.
 */
final class ReplicatedDecisionLog implements StableLog<Change> {
  private final LogServer<?> server;
  private final CoordinatorDurableState decisions;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private long proposed;
  private long executed;

  /**
   * An entry of the replicated log.
   *
   * @param life the term of its coordinator; the entry has no effect once a later term has begun
   */
  record Decree(long life, Change change) {}

  private record Waiting(long decrees, Runnable action) {}

  ReplicatedDecisionLog(LogServer<?> server, CoordinatorDurableState decisions) {
    this.server = server;
    this.decisions = decisions;
  }

  @Override
  public void append(Change change) {
    decisions.apply(change);
    server.propose(new Decree(decisions.incarnation(), change));
    proposed++;
  }

  @Override
  public void sync(Runnable action) {
    if (executed == proposed) {
      action.run();
    } else {
      waiting.add(new Waiting(proposed, action));
    }
  }

  /** Records that this server has applied its oldest pending proposal. */
  void executed() {
    executed++;
    while (!waiting.isEmpty() && waiting.element().decrees() <= executed) {
      waiting.remove().action().run();
    }
  }
}
