package dev.faultline.explore.search;

import java.util.Arrays;

/** A growing list of integers. */
final class IntList {
  private int[] values;
  private int size;

  IntList() {
    this(0);
  }

  IntList(int capacity) {
    this.values = new int[capacity];
  }

  void add(int value) {
    reserve(1);
    values[size++] = value;
  }

  void addAll(int[] source, int from, int length) {
    reserve(length);
    System.arraycopy(source, from, values, size, length);
    size += length;
  }

  private void reserve(int more) {
    if (size + more > values.length) {
      values = Arrays.copyOf(values, Math.max(size + more, values.length + values.length / 2));
    }
  }

  /** Returns the backing array, which the next addition may replace. */
  int[] array() {
    return values;
  }

  int size() {
    return size;
  }

  void clear() {
    size = 0;
  }

  long bytes() {
    return (long) Integer.BYTES * values.length;
  }
}
