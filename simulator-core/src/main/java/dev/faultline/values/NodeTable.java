package dev.faultline.values;

import org.jspecify.annotations.Nullable;

/**
 * A value for each node, cheap enough to ask at every event. It goes by {@link NodeId#key} alone,
 * with open addressing and the keys in an array of their own, so that a search touches nothing
 * else. It cannot be iterated.
 */
public final class NodeTable<V> {
  /** At most a quarter of the places are taken: a second probe is a mispredicted branch. */
  private static final int PLACES_PER_VALUE = 4;

  private long[] keys = new long[2 * PLACES_PER_VALUE];
  private @Nullable Object[] values = new Object[keys.length];
  private int size;

  /** How many nodes have a value. */
  public int size() {
    return size;
  }

  /** The value of a node; null for none. */
  @SuppressWarnings("unchecked") // only values of V are put there
  public @Nullable V get(NodeId node) {
    return (V) values[placeOf(node.key())];
  }

  /**
   * Gives a node its value.
   *
   * @throws IllegalArgumentException when it has one
   */
  public void add(NodeId node, V value) {
    if (get(node) != null) {
      throw new IllegalArgumentException("there are two nodes named " + node);
    }
    if (++size * PLACES_PER_VALUE > keys.length) {
      grow();
    }
    put(node.key(), value);
  }

  private int placeOf(long key) {
    int mask = keys.length - 1;
    int place = (int) key & mask;
    while (keys[place] != key && values[place] != null) {
      place = (place + 1) & mask;
    }
    return place;
  }

  private void put(long key, @Nullable Object value) {
    int place = placeOf(key);
    keys[place] = key;
    values[place] = value;
  }

  private void grow() {
    long[] oldKeys = keys;
    @Nullable Object[] oldValues = values;
    keys = new long[2 * oldKeys.length];
    values = new Object[keys.length];
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldValues[i] != null) {
        put(oldKeys[i], oldValues[i]);
      }
    }
  }
}
