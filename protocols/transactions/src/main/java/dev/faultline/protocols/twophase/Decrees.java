package dev.faultline.protocols.twophase;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.twophase.Decisions.Change;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * What one coordinator adds to the replicated log. It is safe once this server, which leads, has
 * executed it.
 */
final class Decrees implements StableLog<Change> {
  private final LogServer<?> server;
  private final Decisions decisions;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private long proposed;
  private long executed;

  /**
   * A change as the log holds it.
   *
   * @param life of the coordinator that made it; when another one has begun, it has no effect
   */
  record Decree(long life, Change change) {}

  private record Waiting(long decrees, Runnable action) {}

  Decrees(LogServer<?> server, Decisions decisions) {
    this.server = server;
    this.decisions = decisions;
  }

  @Override
  public void append(Change change) {
    decisions.apply(change);
    server.propose(new Decree(decisions.life(), change));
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

  /** The next one has taken effect. */
  void executed() {
    executed++;
    while (!waiting.isEmpty() && waiting.element().decrees() <= executed) {
      waiting.remove().action().run();
    }
  }
}
