package dev.faultline.protocols.transactions;

import dev.faultline.values.Hash;
import java.util.Arrays;
import java.util.Optional;

/**
 * An immutable map for the states of a model. A linearizability search creates and compares many
 * similar states, so they share key arrays and cache their hash. The hash mixes each key with its
 * value, because a plain sum would not change in a transfer.
 *
 * @param <V> the values, with {@code equals} and {@code hashCode}
 */
final class ImmutableKeyValueState<V> {
  private final String[] keys;
  private final Object[] values;
  private final long hash;

  private ImmutableKeyValueState(String[] keys, Object[] values, long hash) {
    this.keys = keys;
    this.values = values;
    this.hash = hash;
  }

  static <V> ImmutableKeyValueState<V> none() {
    return new ImmutableKeyValueState<>(new String[0], new Object[0], 0);
  }

  @SuppressWarnings("unchecked") // Only values of this type come in.
  Optional<V> get(String key) {
    int place = Arrays.binarySearch(keys, key);
    return place < 0 ? Optional.empty() : Optional.of((V) values[place]);
  }

  ImmutableKeyValueState<V> with(String key, V value) {
    int place = Arrays.binarySearch(keys, key);
    if (place < 0) {
      return withNew(key, value, -place - 1);
    }
    Object[] after = values.clone();
    after[place] = value;
    return new ImmutableKeyValueState<>(
        keys, after, hash - entryHash(key, values[place]) + entryHash(key, value));
  }

  private ImmutableKeyValueState<V> withNew(String key, V value, int place) {
    String[] moreKeys = Arrays.copyOf(keys, keys.length + 1);
    Object[] moreValues = Arrays.copyOf(values, keys.length + 1);
    System.arraycopy(keys, place, moreKeys, place + 1, keys.length - place);
    System.arraycopy(values, place, moreValues, place + 1, keys.length - place);
    moreKeys[place] = key;
    moreValues[place] = value;
    return new ImmutableKeyValueState<>(moreKeys, moreValues, hash + entryHash(key, value));
  }

  private static long entryHash(String key, Object value) {
    return Hash.combine(Hash.of(key), value.hashCode());
  }

  int size() {
    return keys.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ImmutableKeyValueState<?> contents
        && contents.hash == hash
        && Arrays.equals(contents.keys, keys)
        && Arrays.equals(contents.values, values);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(hash);
  }

  @Override
  public String toString() {
    return Arrays.toString(keys) + " = " + Arrays.toString(values);
  }
}
