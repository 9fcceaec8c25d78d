package dev.faultline.protocols.raft.invariants;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A map keyed by log index and term, optimized for indexes that have only one term. */
final class LogPositionMap<V> {
  private final List<@Nullable Position<V>> positions = new ArrayList<>();

  private record Position<V>(long term, V value, @Nullable Position<V> other) {}

  @Nullable V get(long index, long term) {
    Position<V> position = index < positions.size() ? positions.get((int) index) : null;
    while (position != null && position.term() != term) {
      position = position.other();
    }
    return position == null ? null : position.value();
  }

  /** Adds a value for an index and term that have none yet. */
  void put(long index, long term, V value) {
    while (positions.size() <= index) {
      positions.add(null);
    }
    positions.set((int) index, new Position<>(term, value, positions.get((int) index)));
  }
}
