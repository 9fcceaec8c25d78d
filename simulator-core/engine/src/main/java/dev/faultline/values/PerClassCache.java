package dev.faultline.values;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A lazily computed value per class: a single-threaded {@link ClassValue} that is cheap enough to
 * query on every event. It cannot be iterated, so identity hash codes never affect a run.
 */
public final class PerClassCache<V> {
  /** Keeps the table sparse, because a collision costs a second probe and a mispredicted branch. */
  private static final int BUCKETS = 256;

  private record Entry<V>(Class<?> type, V value, @Nullable Entry<V> next) {}

  private final Function<Class<?>, V> compute;

  @SuppressWarnings("unchecked") // The array only holds entries of V.
  private final @Nullable Entry<V>[] entries = (Entry<V>[]) new Entry<?>[BUCKETS];

  public PerClassCache(Function<Class<?>, V> compute) {
    this.compute = compute;
  }

  /** Returns the value for a class, computing it on first use. */
  public V get(Class<?> type) {
    int bucket = type.hashCode() & (BUCKETS - 1);
    Entry<V> first = entries[bucket];
    return first != null && first.type() == type ? first.value() : search(type, bucket);
  }

  private V search(Class<?> type, int bucket) {
    for (Entry<V> entry = entries[bucket]; entry != null; entry = entry.next()) {
      if (entry.type() == type) {
        return entry.value();
      }
    }
    V value = compute.apply(type);
    entries[bucket] = new Entry<>(type, value, entries[bucket]);
    return value;
  }
}
