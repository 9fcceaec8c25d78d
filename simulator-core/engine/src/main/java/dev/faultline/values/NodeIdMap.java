package dev.faultline.values;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A map from node to value that is cheap enough to query on every event. It uses open addressing
 * over a separate array of {@link NodeId#key} values, so a lookup touches no other memory. It
 * cannot be iterated.
 */
public final class NodeIdMap<V> {
  /** The load factor is at most 1/4, because a second probe costs a mispredicted branch. */
  private static final int SLOTS_PER_VALUE = 4;

  /** The key of a free slot. A removed node keeps its slot, so that no probe sequence is broken. */
  private static final long FREE = 0;

  private long[] keys = new long[2 * SLOTS_PER_VALUE];
  private @Nullable Object[] values = new Object[keys.length];
  private int usedSlots;
  private int size;

  public int size() {
    return size;
  }

  /** Returns the value for a node, or null if there is none. */
  public @Nullable V get(NodeId node) {
    return valueAt(slotOf(node.key()));
  }

  public V getOrDefault(NodeId node, V otherwise) {
    V value = get(node);
    return value == null ? otherwise : value;
  }

  /** Returns the value for a node, after creating it if there is none. */
  public V computeIfAbsent(NodeId node, Function<NodeId, V> create) {
    V value = get(node);
    if (value == null) {
      value = create.apply(node);
      put(node, value);
    }
    return value;
  }

  /** Adds the value for a node; throws {@link IllegalArgumentException} if it already has one. */
  public void add(NodeId node, V value) {
    if (get(node) != null) {
      throw new IllegalArgumentException("there are two nodes named " + node);
    }
    put(node, value);
  }

  /** Sets the value for a node, and returns the previous one or null. */
  public @Nullable V put(NodeId node, V value) {
    int slot = slotOf(node.key());
    V previous = valueAt(slot);
    values[slot] = value;
    if (previous == null) {
      occupy(slot, node.key());
    }
    return previous;
  }

  public void remove(NodeId node) {
    int slot = slotOf(node.key());
    if (values[slot] != null) {
      values[slot] = null;
      size--;
    }
  }

  public void clear() {
    Arrays.fill(values, null);
    size = 0;
  }

  @SuppressWarnings("unchecked") // The array only holds values of V.
  private @Nullable V valueAt(int slot) {
    return (V) values[slot];
  }

  private int slotOf(long key) {
    int mask = keys.length - 1;
    int slot = (int) key & mask;
    while (keys[slot] != key && keys[slot] != FREE) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void occupy(int slot, long key) {
    size++;
    if (keys[slot] == FREE) {
      keys[slot] = key;
      if (++usedSlots * SLOTS_PER_VALUE > keys.length) {
        grow();
      }
    }
  }

  private void grow() {
    long[] oldKeys = keys;
    @Nullable Object[] oldValues = values;
    keys = new long[2 * oldKeys.length];
    values = new Object[keys.length];
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldKeys[i] != FREE) {
        int slot = slotOf(oldKeys[i]);
        keys[slot] = oldKeys[i];
        values[slot] = oldValues[i];
      }
    }
  }
}
