package dev.faultline.protocols.counter;

import dev.faultline.protocols.counter.GCounter.Slot;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A counter that goes both ways: one {@link GCounter} of what was added, less one of what was
 * taken.
 */
public final class PnCounter {
  private final String name;
  private final GCounter added = new GCounter();
  private final GCounter taken = new GCounter();

  /** Null when it is to be made anew. */
  private @Nullable State state;

  /** A copy as it travels. That of a G-counter has nothing taken. */
  public record State(String counter, List<Slot> added, List<Slot> taken) {
    public State {
      added = List.copyOf(added);
      taken = List.copyOf(taken);
    }
  }

  PnCounter(String name) {
    this.name = name;
  }

  /** Counts up or down in a server's slot. */
  void add(NodeId server, long delta) {
    (delta > 0 ? added : taken).add(server, Math.abs(delta));
    state = null;
  }

  /** Learns what another copy knows; says whether anything was new. */
  boolean merge(State other) {
    boolean moreAdded = added.merge(other.added());
    boolean moreTaken = taken.merge(other.taken());
    if (moreAdded || moreTaken) {
      state = null;
    }
    return moreAdded || moreTaken;
  }

  long value() {
    return added.value() - taken.value();
  }

  State state() {
    if (state == null) {
      state = new State(name, added.slots(), taken.slots());
    }
    return state;
  }
}
