package dev.faultline.values;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A value for each class, computed when it is first asked for: a {@link ClassValue} for one thread,
 * cheap enough to ask at every event. It cannot be iterated, so identities never reach a run.
 */
public final class ClassTable<V> {
  /** Sparse, so that classes seldom collide: a second probe is a mispredicted branch. */
  private static final int PLACES = 256;

  private record Entry<V>(Class<?> type, V value, @Nullable Entry<V> other) {}

  private final Function<Class<?>, V> compute;

  @SuppressWarnings("unchecked") // only entries of V are put there
  private final @Nullable Entry<V>[] entries = (Entry<V>[]) new Entry<?>[PLACES];

  public ClassTable(Function<Class<?>, V> compute) {
    this.compute = compute;
  }

  /** The value of a class. */
  public V get(Class<?> type) {
    int place = type.hashCode() & (PLACES - 1);
    Entry<V> first = entries[place];
    return first != null && first.type() == type ? first.value() : search(type, place);
  }

  private V search(Class<?> type, int place) {
    for (Entry<V> entry = entries[place]; entry != null; entry = entry.other()) {
      if (entry.type() == type) {
        return entry.value();
      }
    }
    V value = compute.apply(type);
    entries[place] = new Entry<>(type, value, entries[place]);
    return value;
  }
}
