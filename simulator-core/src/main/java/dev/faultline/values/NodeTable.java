package dev.faultline.values;

import org.jspecify.annotations.Nullable;

/**
 * A map from node to value that is cheap enough to query on every event. It uses open addressing
 * over a separate array of {@link NodeId#key} values, so a lookup touches no other memory. It
 * cannot be iterated.
 */
public final class NodeTable<V> {
  /** The load factor is at most 1/4, because a second probe costs a mispredicted branch. */
  private static final int SLOTS_PER_VALUE = 4;

  private long[] keys = new long[2 * SLOTS_PER_VALUE];
  private @Nullable Object[] values = new Object[keys.length];
  private int size;

  public int size() {
    return size;
  }

  /** Returns the value for a node, or null if there is none. */
  @SuppressWarnings("unchecked") // The array only holds values of V.
  public @Nullable V get(NodeId node) {
    return (V) values[slotOf(node.key())];
  }

  /** Adds the value for a node; throws {@link IllegalArgumentException} if it already has one. */
  public void add(NodeId node, V value) {
    if (get(node) != null) {
      throw new IllegalArgumentException("there are two nodes named " + node);
    }
    if (++size * SLOTS_PER_VALUE > keys.length) {
      grow();
    }
    put(node.key(), value);
  }

  private int slotOf(long key) {
    int mask = keys.length - 1;
    int slot = (int) key & mask;
    while (keys[slot] != key && values[slot] != null) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void put(long key, @Nullable Object value) {
    int slot = slotOf(key);
    keys[slot] = key;
    values[slot] = value;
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
