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
  private final EphemeralEntry ephemeral;

  /**
   * The entry with which this contender is queued; null if it is not waiting. A watch that was set
   * for one of its earlier entries may still fire.
   */
  private @Nullable Made waiting;

  private boolean holds;

  /** Receives the events of a contender until the contender leaves. */
  public interface Listener {
    /**
     * Called when the contender learns that it was first in the queue.
     *
     * @param entry the contender's entry, whose revision is greater than that of all earlier
     *     holders
     */
    void cameFirst(Made entry);

    /** Called when the holder learns that its session expired, possibly long after a takeover. */
    default void deposed() {}
  }

  /**
   * @param line the parent of the contenders' entries
   */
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
    this.ephemeral = new EphemeralEntry(connection);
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

  /**
   * Tells the listener that the contender was deposed, if it was the holder. A waiter needs no such
   * call: its watch fires, and it then sees that its entry is gone.
   */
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
