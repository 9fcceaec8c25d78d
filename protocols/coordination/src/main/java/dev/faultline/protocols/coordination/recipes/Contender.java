package dev.faultline.protocols.coordination.recipes;

import dev.faultline.node.Context;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationFact.CameFirst;
import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.Response.Standing;
import org.jspecify.annotations.Nullable;

/**
 * A contender for a lock or leadership, after ZooKeeper's recipes "Locks" and "Leader Election" and
 * etcd's mutex. It creates an ephemeral, sequential entry and watches its predecessor; the first in
 * the queue is the holder. A waiter whose entry is lost rejoins at the end of the queue.
 */
public final class Contender {
  private final Context<?> context;
  private final Connection connection;
  private final CoordinationRules rules;
  private final EntryPath line;
  private final Listener listener;
  private final EphemeralZnode ephemeral;

  /** The entry with which it waits, or null. It tells stale watches of earlier entries apart. */
  private @Nullable Made waiting;

  private boolean holds;

  /** Receives the events of a contender until the contender leaves. */
  public interface Listener {
    /** Called on winning. The entry's revision is greater than that of every earlier holder. */
    void cameFirst(Made entry);

    /** Called when the holder learns that its session expired, possibly long after a takeover. */
    default void deposed() {}
  }

  /** {@code line} is the queue: the parent of all contenders' entries. */
  public Contender(
      Context<?> context,
      Connection connection,
      CoordinationRules rules,
      EntryPath line,
      Listener listener) {
    this.context = context;
    this.connection = connection;
    this.rules = rules;
    this.line = line;
    this.listener = listener;
    this.ephemeral = new EphemeralZnode(connection);
  }

  /** Joins the end of the queue, initially or after being deposed. */
  public void stand() {
    ephemeral.create(
        line,
        entry -> {
          waiting = entry;
          checkPredecessor(entry);
        },
        this::onSessionExpired);
  }

  private void checkPredecessor(Made entry) {
    if (entry.equals(waiting)) {
      connection.findAhead(
          entry.path(), standing -> onPredecessor(entry, standing), () -> checkPredecessor(entry));
    }
  }

  private void onPredecessor(Made entry, Standing standing) {
    if (!entry.equals(waiting)) {
      return;
    }
    if (!rules.isInLine(standing.present())) {
      waiting = null;
      stand();
    } else if (standing.ahead().isEmpty()) {
      waiting = null;
      holds = true;
      context.report(new CameFirst(line, entry.revision()));
      listener.cameFirst(entry);
    }
  }

  /** Deposes a holder. A waiter needs nothing: its watch fires, and it finds its entry gone. */
  private void onSessionExpired() {
    if (holds) {
      holds = false;
      listener.deposed();
    }
  }

  /** Releases the lock or leadership, or stops waiting. */
  public void leave(Runnable then) {
    waiting = null;
    holds = false;
    ephemeral.leave(then);
  }
}
