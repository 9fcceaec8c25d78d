package dev.faultline.protocols.counter;

import dev.faultline.protocols.counter.GCounter.Slot;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A PN-counter: a {@link GCounter} of increments minus one of decrements. */
public final class PnCounter {
  private final String name;
  private final GCounter added = new GCounter();
  private final GCounter taken = new GCounter();

  /** The cached state; null if it must be rebuilt. */
  private @Nullable State state;

  /** The state of a replica in a gossip message. For a G-counter, {@code taken} is empty. */
  public record State(String counter, List<Slot> added, List<Slot> taken) {
    public State {
      added = List.copyOf(added);
      taken = List.copyOf(taken);
    }
  }

  PnCounter(String name) {
    this.name = name;
  }

  void add(NodeId server, long delta) {
    (delta > 0 ? added : taken).add(server, Math.abs(delta));
    state = null;
  }

  /** Merges the state of another replica, and returns whether anything changed. */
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
