package dev.faultline.disk;

import java.util.ArrayList;
import java.util.List;

/** Records at consecutive positions. The range grows at its end and shrinks at both ends. */
final class JournalRecordRange<R> {
  private final List<Stored<R>> list = new ArrayList<>();
  private long first;

  /** Returns the position of the first record, which equals {@link #end} if there are none. */
  long first() {
    return first;
  }

  /** Returns the position of the next record. */
  long end() {
    return first + list.size();
  }

  boolean holds(long position) {
    return position >= first && position < end();
  }

  Stored<R> get(long position) {
    return list.get(indexOf(position));
  }

  void set(long position, Stored<R> record) {
    list.set(indexOf(position), record);
  }

  void add(Stored<R> record) {
    list.add(record);
  }

  private int indexOf(long position) {
    return Math.toIntExact(position - first);
  }

  void cutFrom(long position) {
    if (position < end()) {
      list.subList(Math.max(0, indexOf(position)), list.size()).clear();
    }
  }

  /** Drops the records before a position; none is left when it lies beyond the end. */
  void cutBefore(long position) {
    if (position > first) {
      list.subList(0, Math.min(indexOf(position), list.size())).clear();
      first = position;
    }
  }

  /**
   * Makes this range equal to another; those of their records below {@code equalUpTo} are equal.
   */
  void copyFrom(JournalRecordRange<R> other, long equalUpTo) {
    int kept = first == other.first ? indexOf(Math.max(first, equalUpTo)) : 0;
    list.subList(kept, list.size()).clear();
    list.addAll(other.list.subList(kept, other.list.size()));
    first = other.first;
  }

  void clear() {
    list.clear();
    first = 0;
  }
}
