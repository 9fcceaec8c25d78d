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
 * Stands in line for a lock or for leadership: ZooKeeper's recipes "Locks" and "Leader Election",
 * and etcd's mutex. Each contender makes an ephemeral, sequential entry and watches the one ahead;
 * the first in line holds. One that loses its place while it waits goes to the end of the line.
 */
public final class Contender {
  private final Context<?> context;
  private final Connection connection;
  private final CoordinationRules rules;
  private final EntryPath line;
  private final Listener listener;
  private final Place place;

  /** With which it waits. A watch that was set for an earlier one may still fire. */
  private @Nullable Made waiting;

  private boolean holds;

  /** Hears what becomes of a contender, until that leaves. */
  public interface Listener {
    /**
     * It was first in line a moment ago.
     *
     * @param entry its own; the revision of that is greater than that of every earlier holder's
     */
    void cameFirst(Made entry);

    /** It held, and has learnt that its session has ended. Another may have held for long. */
    default void deposed() {}
  }

  /**
   * @param line the entry below which contenders stand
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
    this.place = new Place(connection);
  }

  /** Goes to the end of the line: at first, or after it was deposed. */
  public void stand() {
    place.take(
        line,
        entry -> {
          waiting = entry;
          look(entry);
        },
        this::lost);
  }

  private void look(Made entry) {
    if (entry.equals(waiting)) {
      connection.findAhead(entry.path(), standing -> decide(entry, standing), () -> look(entry));
    }
  }

  private void decide(Made entry, Standing standing) {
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

  /** One that waits is woken by its watch, and finds out for itself. */
  private void lost() {
    if (holds) {
      holds = false;
      listener.deposed();
    }
  }

  /** Releases what it holds, or waits no more. */
  public void leave(Runnable then) {
    waiting = null;
    holds = false;
    place.leave(then);
  }
}
