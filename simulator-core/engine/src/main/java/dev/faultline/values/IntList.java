package dev.faultline.values;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;

/** A growable list of {@code int}s. */
public final class IntList {
  private int[] values;
  private int size;

  public IntList() {
    this(4);
  }

  public IntList(int capacity) {
    values = new int[capacity];
  }

  public void add(int value) {
    reserve(1);
    values[size++] = value;
  }

  public void addAll(int[] source, int from, int length) {
    reserve(length);
    System.arraycopy(source, from, values, size, length);
    size += length;
  }

  private void reserve(int more) {
    if (size + more > values.length) {
      values = Arrays.copyOf(values, Math.max(size + more, values.length + values.length / 2));
    }
  }

  public int get(int index) {
    return values[Objects.checkIndex(index, size)];
  }

  public void set(int index, int value) {
    values[Objects.checkIndex(index, size)] = value;
  }

  public int removeLast() {
    return values[--size];
  }

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  public void clear() {
    size = 0;
  }

  public IntStream stream() {
    return Arrays.stream(values, 0, size);
  }

  /** Returns the backing array, which the next addition may replace. */
  public int[] array() {
    return values;
  }

  public long bytes() {
    return (long) Integer.BYTES * values.length;
  }
}
